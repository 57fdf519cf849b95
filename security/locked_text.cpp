#include "security/locked_text.hpp"

#include <cstring>
#include <sys/mman.h>

namespace settled {
// It has pages of its own, because a lock is for a whole page, and locks do not nest.
LockedText::LockedText(std::string_view text) {
  if (text.empty()) return;
  const auto map = [&](int flags) {
    return ::mmap(nullptr, text.size(), PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | flags, -1, 0);
  };
  void* pages = map(MAP_LOCKED);
  if (pages == MAP_FAILED) pages = map(0);
  if (pages == MAP_FAILED) throw std::bad_alloc();
  pages_ = {static_cast<char*>(pages), Wipe{text.size()}};
  ::madvise(pages, text.size(), MADV_DONTDUMP);
  text.copy(pages_.get(), text.size());
}

void LockedText::Wipe::operator()(char* pages) const {
  ::explicit_bzero(pages, size);
  ::munmap(pages, size);
}
}  // namespace settled
