// Prepares the database and enrols the first two people. A settled does both, as the service's user and on
// this machine only, so the usual rules hold and the events are on record.
#pragma once
#include "postgres/child_process.hpp"

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace settled {

struct FirstPerson {
  std::string name, title;
};
/// The value of that person's record, as JSON.
std::string client_record(const FirstPerson& person);

struct Enrolment {
  std::filesystem::path config_file;  // without TLS
  std::filesystem::path data_dir;
  std::optional<UnixUser> user;
  std::string first_key, second_key;  // of the configuration: one asks, the other approves
};

/// Returns the people's keys, in their order. Throws StartFailure.
std::vector<std::string> enrol(const Enrolment& setting, const std::vector<FirstPerson>& people);

}  // namespace settled
