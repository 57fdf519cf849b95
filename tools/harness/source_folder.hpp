#pragma once
#include <filesystem>

namespace settled {

/// The checkout from which this program was built.
std::filesystem::path source_folder();

}  // namespace settled
