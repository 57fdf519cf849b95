#include "formats/statements/mt_fields.hpp"

#include "formats/file_kind.hpp"
#include "text/catalogue/banks/statements.hpp"
#include "text/encoding/encodings.hpp"
#include "text/words.hpp"

#include <algorithm>
#include <array>

namespace settled {
namespace {
struct KnownTag {
  std::string_view tag;
  MtTag kind;
};
constexpr auto known_tags = std::to_array<KnownTag>({
    {":61:", MtTag::entry},     {":86:", MtTag::information}, {":20:", MtTag::reference},
    {":21:", MtTag::related},   {":25:", MtTag::account},     {":25P:", MtTag::account},
    {":28:", MtTag::number},    {":28C:", MtTag::number},     {":34F:", MtTag::floor_limit},
    {":13:", MtTag::time},      {":13D:", MtTag::time},       {":60F:", MtTag::opening},
    {":60M:", MtTag::opening},  {":60:", MtTag::opening},     {":62F:", MtTag::closing},
    {":62M:", MtTag::closing},  {":62:", MtTag::closing},     {":64:", MtTag::available},
    {":65:", MtTag::forward},   {":90C:", MtTag::total},      {":90D:", MtTag::total},
    {":NS:", MtTag::non_swift},
});

const KnownTag* tag_of(std::string_view line) {
  if (!line.starts_with(':')) return nullptr;
  const auto* known =
      std::ranges::find_if(known_tags, [line](const KnownTag& one) { return line.starts_with(one.tag); });
  return known == known_tags.end() ? nullptr : known;
}

/// Without the marks that a transmission, or the joining of files, leaves between messages.
std::string_view without_marks(std::string_view line) {
  const auto is_mark = [](char c) { return static_cast<unsigned char>(c) < ' '; };
  while (!line.empty() && is_mark(line.front())) line.remove_prefix(1);
  while (!line.empty() && is_mark(line.back())) line.remove_suffix(1);
  if (line.starts_with(byte_order_mark)) line.remove_prefix(byte_order_mark.size());
  return line;
}

bool is_envelope(std::string_view line) {
  constexpr std::array<std::string_view, 6> starts{"-}", "{1:", "{2:", "{3:", "{4:", "${1:"};
  return std::ranges::any_of(starts, [line](std::string_view start) { return line.starts_with(start); });
}

class MtSplitter {
 public:
  explicit MtSplitter(const std::function<bool(const MtField&)>& take) : take_(take) {}

  bool goes_on() const { return goes_on_ && !refusal; }
  std::size_t lines() const { return lines_; }

  void take_line(std::string_view line) {
    ++lines_;
    line = without_marks(line);
    if (is_envelope(trimmed(line))) line = take_envelope(trimmed(line));
    const auto bare = trimmed(line);
    if (bare.empty()) return;
    const KnownTag* known = tag_of(bare);
    if (!doubtful_.text.empty())
      decide_doubtful(known && (known->kind == MtTag::account || known->kind == MtTag::related));
    if (bare == "-" || bare == "-XXX") {
      dash_ = true;
      if (!in_entry_text_) end_message();
    } else if (!known || is_wrapped_time(*known)) {
      append(line);
    } else if (known->kind == MtTag::reference && in_entry_text_ && !dash_) {
      doubtful_ = {known->kind, known->tag, lines_, std::string(bare)};
    } else {
      begin(*known, lines_, line.substr(line.find(':')));
    }
  }

  void finish() {
    if (!doubtful_.text.empty()) decide_doubtful(false);
    if (dash_)
      end_message();
    else
      hand_on();
  }

  std::optional<Refusal> refusal;

 private:
  /// These fields never follow an entry, and their tags can be minutes.
  bool is_wrapped_time(const KnownTag& known) const {
    return in_entry_text_ && !dash_ &&
           (known.tag == ":13:" || known.tag == ":21:" || known.tag == ":25:" || known.tag == ":28:");
  }

  void decide_doubtful(bool is_field) {
    const auto held = std::exchange(doubtful_, {});
    if (is_field)
      begin({held.tag, held.kind}, held.line, held.text);
    else
      append(held.text);
  }

  /// Returns what follows the envelope in its line.
  std::string_view take_envelope(std::string_view line) {
    if (!doubtful_.text.empty()) decide_doubtful(false);
    if (line.starts_with("-}")) end_message();
    const auto type = line.rfind("{2:"), body = line.rfind("{4:");
    if (type != line.npos || line.find("{1:") != line.npos)
      hand_on_mark(MtTag::envelope, type == line.npos ? "" : line.substr(std::min(type + 4, line.size()), 3));
    return body == line.npos ? "" : line.substr(body + 3);
  }

  void begin(const KnownTag& known, std::size_t line, std::string_view with_tag) {
    const bool follows_entry = is_open_ && !dash_ && (in_entry_text_ || open_.kind == MtTag::entry);
    if (dash_)
      end_message();
    else
      hand_on();
    in_entry_text_ = follows_entry && (known.kind == MtTag::information || known.kind == MtTag::non_swift);
    is_open_ = true;
    open_.kind = known.kind;
    open_.tag = known.tag;
    open_.line = line;
    open_.text = with_tag.substr(known.tag.size());
  }

  void append(std::string_view line) {
    if (!is_open_) return;  // a bank's heading between the messages
    if (std::exchange(dash_, false)) open_.text += "\n-";
    open_.text.append(1, '\n').append(line);
    if (open_.text.size() > mt_field_bytes_max) refusal = mt_field_too_long(open_.line);
  }

  void hand_on() {
    if (std::exchange(is_open_, false) && goes_on()) goes_on_ = take_(open_);
  }
  void hand_on_mark(MtTag kind, std::string_view text) {
    hand_on();
    dash_ = in_entry_text_ = false;
    if (goes_on()) goes_on_ = take_({kind, "", lines_, std::string(text)});
  }
  void end_message() { hand_on_mark(MtTag::end, ""); }

  const std::function<bool(const MtField&)>& take_;
  std::size_t lines_ = 0;
  MtField open_;
  bool is_open_ = false, in_entry_text_ = false, goes_on_ = true;
  bool dash_ = false;  // the last line was "-", which ends the message unless more text follows
  MtField doubtful_;   // a line of a text that begins with :20:. It is a field if :21: or :25: follows
};

/// Where the first line ends, and where the next one begins. FinTS joins lines with "@@".
std::pair<std::size_t, std::size_t> first_line_end(std::string_view text, bool joined_by_at) {
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char c = text[at];
    if (c == '\n') return {at, at + 1};
    if (c != '\r' && c != '@') continue;
    const auto next = text.substr(at + 1, 2);
    if (next.size() < 2) break;  // the next piece decides
    if (c == '@' && joined_by_at && next[0] == '@') return {at, at + 2};
    if (c == '\r' && next[0] != '\n' && next != "\r\n") return {at, at + 1};
  }
  return {text.npos, text.npos};
}
}  // namespace

Refusal mt_field_too_long(std::size_t line) {
  return file_refusal(say_statement("mt_field_long", line, mt_field_bytes_max >> 10U),
                      say_statement("fetch_again"));
}

bool has_mt_fields(std::string_view start) {
  const bool joined_by_at = start.find("@@:") != start.npos;
  for (;;) {
    const auto [end, next] = first_line_end(start, joined_by_at);
    const auto line = trimmed(without_marks(start.substr(0, end)));
    if (tag_of(line) || is_envelope(line)) return true;
    if (end == start.npos) return false;
    start.remove_prefix(next);
  }
}

std::optional<Refusal> split_mt_fields(const Pieces& text, const std::function<bool(const MtField&)>& take) {
  MtSplitter splitter(take);
  auto rest = text();
  const bool joined_by_at = rest.find("@@:") != rest.npos;
  for (bool ended = false; splitter.goes_on();) {
    std::string_view unread = rest;
    for (;;) {
      const auto [end, next] = first_line_end(unread, joined_by_at);
      if (end == unread.npos) break;
      splitter.take_line(unread.substr(0, end));
      unread.remove_prefix(next);
    }
    if (ended) break;
    if (unread.size() > mt_field_bytes_max) return mt_field_too_long(splitter.lines() + 1);
    const auto piece = text();
    ended = piece.empty();
    rest = std::string(unread).append(ended ? "\n\n" : piece);
  }
  splitter.finish();
  return splitter.refusal;
}

}  // namespace settled
