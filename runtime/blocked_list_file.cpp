#include "runtime/blocked_list_file.hpp"

#include "domain/compliance/blocked_file.hpp"
#include "domain/rules/screening.hpp"

#include <fstream>
#include <sstream>

namespace settled {
BlockedFilePtr BlockedListFile::now() const {
  const std::lock_guard lock(mutex_);
  return list_;
}

Result<BlockedFilePtr> BlockedListFile::read() {
  const std::lock_guard lock(mutex_);
  std::error_code unreadable;
  const std::pair version(std::filesystem::last_write_time(path_, unreadable),
                          std::filesystem::file_size(path_, unreadable));
  if (path_.empty() || version == read_) return list_;
  const std::ifstream in(path_, std::ios::binary);
  if (!in || std::filesystem::is_directory(path_, unreadable))
    return Refusal{Errc::file_refused, "", verbatim("compliance.blocked_list: cannot read " + path_ + '.')};
  std::ostringstream text;
  text << in.rdbuf();
  BlockedList fresh;
  constexpr std::size_t told_max = 2'000;
  std::string faults;
  for (const auto& wrong : fresh.load(text.view()))
    if (faults.size() < told_max)
      faults += path_ + ": " + wrong.field + ": " + wrong.detail.in(Lang::en) + '\n';
  if (!faults.empty())
    return Refusal{
        Errc::file_refused, "",
        verbatim(faults + "A list of another form is loaded with: settlectl compliance load NAME FILE")};
  if (list_) fresh.add_new(list_->list);
  if (fresh.size() > 0) list_ = std::make_shared<const BlockedFile>(std::move(fresh));
  read_ = version;
  return list_;
}

}  // namespace settled
