// Which program this is. cmake/version.cmake makes the values.
#pragma once
#include <string>
#include <string_view>

namespace settled {

struct Build {
  std::string_view version;  // "0.6.0"
  std::string_view commit;   // its short id, with "-dirty" if files were changed since; or "unknown"
  int schema = 0;            // of the database, after this program's migrations
};
extern const Build this_build;

/// What --version prints.
inline std::string version_line(std::string_view program) {
  return std::string(program) + ' ' + std::string(this_build.version) + ", schema " +
         std::to_string(this_build.schema) + ", commit " + std::string(this_build.commit);
}

}  // namespace settled
