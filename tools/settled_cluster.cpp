// settled-cluster: what `./dev cluster` runs. It starts a cluster to try out, and again each node that has
// ended.
#include "tools/harness/local_cluster.hpp"

#include <fmt/format.h>

#include <csignal>
#include <cstdio>
#include <sysexits.h>

namespace {
namespace fs = std::filesystem;
using settled::tools::LocalCluster;

void run_until_a_signal(const fs::path& folder, const sigset_t& ends) {
  const auto programs = fs::read_symlink("/proc/self/exe").parent_path();
  fmt::print(stderr, "Starting etcd, three PostgreSQL servers, the sandbox and three nodes in {}\n",
             folder.string());
  LocalCluster cluster({.folder = folder, .program = programs / "settled"});
  cluster.make_whole();
  const auto show = [&](int n) {
    fmt::print("node{}  {}/console  pid {}\n", n + 1, cluster.url(n), cluster.node(n).pid());
  };
  for (int n = 0; n < LocalCluster::size; ++n) show(n);
  fmt::print(
      "The key for the console is in {0}/api_key. In another terminal:\n"
      "  {1}/settlectl --data-dir {0}/node2 demo\n"
      "  {1}/settlectl --data-dir {0}/node2 server cluster\n"
      "A node that you kill starts again within 15 s. Ctrl-C stops all, and removes the data.\n"
      "cluster ready\n",
      folder.string(), programs.string());
  const timespec pause{.tv_sec = 15, .tv_nsec = 0};
  for (std::fflush(stdout); ::sigtimedwait(&ends, nullptr, &pause) < 0; std::fflush(stdout))
    for (int n = 0; n < LocalCluster::size; ++n)
      if (cluster.node(n).ended()) {
        cluster.launch(n);
        show(n);
      }
}
}  // namespace

int main(int argc, char**) try {
  if (argc > 1) {
    std::fputs("settled-cluster takes no arguments. See docs/operate/cluster.md.\n", stderr);
    return EX_USAGE;
  }
  sigset_t ends;
  sigemptyset(&ends);
  for (const int signal : {SIGINT, SIGTERM, SIGHUP}) sigaddset(&ends, signal);
  ::pthread_sigmask(SIG_BLOCK, &ends, nullptr);
  std::signal(SIGPIPE, SIG_IGN);
  std::string folder = fs::temp_directory_path() / "settled-cluster-XXXXXX";
  if (!::mkdtemp(folder.data())) throw std::runtime_error("cannot make a folder such as " + folder);
  fs::permissions(folder, fs::perms(0755));  // root's PostgreSQL runs as another user
  fs::current_path(folder);                  // away from a settled.toml or an .env
  run_until_a_signal(folder, ends);
  fs::remove_all(folder);
  return 0;
} catch (const std::exception& e) {
  std::fprintf(stderr, "settled-cluster: %s\n", e.what());
  return EX_SOFTWARE;
}
