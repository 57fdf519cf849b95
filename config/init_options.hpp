// The command line of `settled init`. apps/init does the work.
#pragma once
#include <map>
#include <string>
#include <vector>

namespace settled {

struct InitOptions {
  std::string config_file;
  /// The flags that the server has too, such as "--data-dir", with their values.
  std::map<std::string, std::string> flags;
  std::vector<std::string> people;
  std::string host = "0.0.0.0";
  std::string certificate, key;    // empty: a certificate is made
  std::vector<std::string> names;  // for a certificate that is made
  std::vector<std::string> daily_max;
  std::string standby;      // the host of the second machine; empty: init sets up no standby
  std::string replication;  // for cluster.replication; empty: its default
  std::string user;
  std::string keys_folder = ".";
};

}  // namespace settled
