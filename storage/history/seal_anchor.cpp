#include "storage/history/seal_anchor.hpp"

#include <fmt/format.h>

#include <fstream>
#include <sstream>

namespace settled {

std::string SealAnchor::text() const {
  return fmt::format("{}\n{}\n{}\n{}\n{:d}\n", seal, taken_at, fmt::join(keys, " "), archived, is_awaited);
}

SealAnchor SealAnchor::from(const std::string& text) {
  SealAnchor anchor;
  std::istringstream lines(text);
  std::getline(lines, anchor.seal) >> anchor.taken_at;
  std::string line;
  std::getline(lines.ignore(), line);
  std::istringstream keys(line);
  for (std::string key; keys >> key;) anchor.keys.push_back(key);
  if (int archived = 0; lines >> archived) anchor.archived = archived;
  lines >> anchor.is_awaited;
  return anchor;
}

SealAnchor SealAnchor::in(const std::filesystem::path& data_folder) {
  std::ostringstream text;
  text << std::ifstream(data_folder / file_name).rdbuf();
  return from(text.str());
}

int SealAnchor::number() const {
  std::string word, installation;
  int found = 0;
  std::istringstream(seal) >> word >> installation >> found;
  return found;
}

}  // namespace settled
