#include "tools/harness/source_folder.hpp"

namespace settled {
std::filesystem::path source_folder() { return SETTLED_SOURCE_FOLDER; }
}  // namespace settled
