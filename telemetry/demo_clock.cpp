#include "telemetry/demo_clock.hpp"

#include <cstdlib>
#include <fcntl.h>
#include <sys/mman.h>
#include <system_error>
#include <unistd.h>

namespace settled {

Micros& map_demo_clock(const char* file) {
  const int fd = ::open(file, O_RDWR | O_CLOEXEC);
  void* shared =
      fd < 0 ? MAP_FAILED : ::mmap(nullptr, sizeof(Micros), PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
  const int error = errno;
  if (fd >= 0) ::close(fd);
  if (shared == MAP_FAILED) throw std::system_error(error, std::generic_category(), file);
  return *static_cast<Micros*>(shared);
}

void follow_demo_clock() {
  if (const char* file = std::getenv(demo_clock_variable)) keep_wall_time_behind(map_demo_clock(file));
}
}  // namespace settled
