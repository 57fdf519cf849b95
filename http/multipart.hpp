// Forms with files, as browsers and HTTP libraries send them: multipart/form-data (RFC 7578).
#pragma once
#include "domain/bulk/file_bytes.hpp"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

struct FormPart {
  std::string name;
  std::string file_name;            // empty: it is no file
  std::size_t begin = 0, size = 0;  // of the content, in the body
};

/// True for "multipart/form-data", with or without parameters.
bool is_form(std::string_view content_type);
/// The parts of a form, at most 32. Returns nothing if the body is not well formed, or if the type names no
/// boundary.
std::optional<std::vector<FormPart>> form_parts(std::string_view content_type, const FileBytes& body);

}  // namespace settled
