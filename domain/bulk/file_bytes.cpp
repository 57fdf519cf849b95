#include "domain/bulk/file_bytes.hpp"

#include <algorithm>
#include <memory>

namespace settled {
FileBytes::FileBytes(std::string in_memory) : size_(in_memory.size()) {
  const auto all = std::make_shared<const std::string>(std::move(in_memory));
  read_ = [all](std::size_t at, std::size_t count) { return all->substr(at, count); };
}

FileBytes::FileBytes(std::size_t size, Read read) : size_(size), read_(std::move(read)) {}

std::string FileBytes::read(std::size_t at, std::size_t most) const {
  return at < size_ ? read_(at, std::min(most, size_ - at)) : std::string();
}

FileBytes FileBytes::part(std::size_t at, std::size_t size) const {
  return {size, [whole = read_, at](std::size_t from, std::size_t count) { return whole(at + from, count); }};
}

std::size_t FileBytes::find(std::string_view text, std::size_t from) const {
  // The pieces overlap, because the text may begin in one and end in the next.
  for (auto at = from; at < size_; at += piece)
    if (const auto found = read(at, piece + text.size()).find(text); found != text.npos) return at + found;
  return text.npos;
}
}  // namespace settled
