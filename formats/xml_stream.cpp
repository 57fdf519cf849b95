#include "formats/xml_stream.hpp"

#include "text/catalogue/bulk.hpp"
#include "text/catalogue/order_files.hpp"
#include "text/encoding/unicode.hpp"
#include "text/encoding/utf8.hpp"

#include <pugixml.hpp>

#include <algorithm>
#include <array>
#include <libxml/SAX2.h>
#include <libxml/parser.h>
#include <mutex>
#include <vector>

namespace settled {
namespace {
/// The tree may have about this size, and so may one tag or comment. A transfer needs a few KiB.
constexpr std::size_t kept_bytes_max = 128 * 1024;
constexpr std::size_t node_bytes = 64;
constexpr std::size_t depth_max = 64;  // ISO 20022 messages stay below 20
/// libxml2 remembers each name until the end. ISO 20022 messages have a few hundred.
constexpr int names_max = 10'000;

const char* chars(const xmlChar* text) { return text ? reinterpret_cast<const char*>(text) : ""; }

/// The encoding in the XML declaration. Empty if there is none.
std::string_view declared_encoding(std::string_view xml) {
  const auto declaration = xml.starts_with("<?xml") ? xml.substr(0, xml.find("?>")) : std::string_view();
  const auto open = declaration.find_first_of("\"'", declaration.find("encoding"));
  if (open == xml.npos) return {};
  const auto name = declaration.substr(open + 1);
  return name.substr(0, name.find(declaration[open]));
}

bool is_utf8(const FileBytes& content) {
  std::string rest;  // the start of a character at the end of a piece
  for (std::size_t at = 0; at < content.size() && rest.size() < 4; at += FileBytes::piece) {
    rest += content.read(at);
    std::size_t good = 0;
    while (good < rest.size())
      if (const auto size = utf8_length(rest, good); size > 0)
        good += size;
      else
        break;
    rest.erase(0, good);
  }
  return rest.empty();
}
}  // namespace

Result<Pieces> xml_text(const FileBytes& whole) {
  if (encoding_by_start(whole.read(0, 2)) != Encoding::utf8) return text_pieces(whole);
  // Blanks before the declaration are not well-formed, but programs write them.
  const auto first = whole.read(0).find_first_not_of(" \t\r\n\xEF\xBB\xBF");
  const auto content = first == std::string::npos ? whole : whole.part(first, whole.size() - first);
  const auto start = content.read(0, 200);
  std::string name;
  for (const std::string& word : folded_words(declared_encoding(start))) name += word;
  const auto among = [&](std::initializer_list<std::string_view> names) {
    return std::ranges::count(names, name) > 0;
  };
  if (among({"", "utf8", "usascii", "utf16"})) return utf8_pieces(content, Encoding::utf8);
  const bool latin9 = among({"iso885915", "latin9"});
  if (!latin9 && !among({"iso88591", "latin1", "windows1252", "cp1252"}))
    return Refusal{Errc::malformed_body, "",
                   say_order_file("xml_encoding", excerpt(declared_encoding(start))),
                   verbatim("UTF-8, UTF-16, ISO-8859-1, ISO-8859-15, windows-1252")};
  // An editor saves a file as UTF-8 and leaves its declaration. Western text with accents is never UTF-8 by
  // chance.
  return utf8_pieces(content, is_utf8(content) ? Encoding::utf8
                              : latin9         ? Encoding::latin9
                                               : Encoding::windows);
}

struct XmlStream::Parser {
  Pieces text;
  OnElement on_element;
  std::exception_ptr thrown;  // by `on_element`; it must not pass through libxml2
  std::unique_ptr<xmlParserCtxt, decltype(&xmlFreeParserCtxt)> context{nullptr, xmlFreeParserCtxt};
  pugi::xml_document tree;
  pugi::xml_node open = tree;
  bool has_children = false;                // the open element, also if they were removed
  std::size_t kept = 0;                     // bytes of the tree
  std::vector<std::size_t> kept_before;     // the same before each open element
  std::size_t at = 0, last_element_at = 0;  // in the text
  std::array<int, depth_max> lines{};       // of the open elements
  bool ended = false;
  std::optional<Refusal> refusal;

  static Parser& of(void* self) { return *static_cast<Parser*>(self); }
  void refuse(Text why) {
    if (!refusal) refusal = Refusal{Errc::malformed_body, "", std::move(why)};
  }
  void refuse_size() { refuse(say_bulk("bulk_xml_large_part", xmlSAX2GetLineNumber(context.get()))); }
  void count_node(std::size_t bytes) {
    kept += node_bytes + bytes;
    if (kept > kept_bytes_max) refuse_size();
  }
  void add_attribute(const char* name, std::string value) {
    constexpr std::string_view ampersand = "&#38;";  // libxml2 leaves this one to us
    for (auto found = value.find(ampersand); found != value.npos; found = value.find(ampersand, found + 1))
      value.replace(found, ampersand.size(), "&");
    count_node(value.size());
    open.append_attribute(name).set_value(value.c_str());
  }

  static void begin_element(void* self, const xmlChar* name, const xmlChar*, const xmlChar* name_space, int,
                            const xmlChar**, int attribute_count, int, const xmlChar** attributes) {
    Parser& p = of(self);
    if (p.kept_before.size() == depth_max) p.refuse(say_order_file("xml_too_deep", depth_max));
    if (p.refusal) return;
    p.lines.at(p.kept_before.size()) = xmlSAX2GetLineNumber(p.context.get());
    p.kept_before.push_back(p.kept);
    p.count_node(std::string_view(chars(name)).size());
    p.open = p.open.append_child(chars(name));
    p.has_children = false;
    p.last_element_at = p.at;
    if (p.kept_before.size() == 1) p.add_attribute("xmlns", chars(name_space));
    // Five pointers for each attribute: name, prefix, namespace, and both ends of the value.
    for (int i = 0; i < attribute_count; ++i, attributes += 5) {
      const auto prefixed =
          attributes[1] ? std::string(chars(attributes[1])) + ':' + chars(attributes[0]) : "";
      p.add_attribute(attributes[1] ? prefixed.c_str() : chars(attributes[0]),
                      {attributes[3], attributes[4]});
    }
  }

  bool hand_over(const pugi::xml_node& element) {
    try {
      return !thrown && on_element(element, kept_before.size());
    } catch (...) {
      thrown = std::current_exception();
      return false;
    }
  }

  static void end_element(void* self, const xmlChar*, const xmlChar*, const xmlChar*) {
    Parser& p = of(self);
    if (p.refusal) return;
    const auto element = p.open;
    p.open = element.parent();
    p.has_children = true;
    if (p.hand_over(element)) {
      p.open.remove_child(element);
      p.kept = p.kept_before.back();
    }
    p.kept_before.pop_back();
  }

  static void add_text(void* self, const xmlChar* begin, int size) {
    Parser& p = of(self);
    const std::string piece(chars(begin), static_cast<std::size_t>(size));
    const bool indentation = p.has_children && piece.find_first_not_of(" \t\r\n") == piece.npos;
    if (p.refusal || indentation) return;
    p.count_node(piece.size());
    p.open.append_child(pugi::node_pcdata).set_value(piece.c_str());
  }

  /// Stops before the parser reads any entity.
  static void refuse_doctype(void* self, const xmlChar*, const xmlChar*, const xmlChar*) {
    of(self).refuse(say_order_file("xml_doctype", "<!DOCTYPE"));
    xmlStopParser(of(self).context.get());
  }

  void note_error(const xmlError& error) {
    if (error.level != XML_ERR_FATAL) return;
    if (ended && !kept_before.empty()) return refuse(say_order_file("xml_open_element"));
    const std::string_view message = error.message ? error.message : "";
    refuse(say_order_file("xml_broken", excerpt(message.substr(0, message.find('\n'))), error.line));
  }
};

XmlStream::XmlStream(Pieces text, OnElement on_element) : parser_(std::make_unique<Parser>()) {
  static std::once_flag once;
  std::call_once(once, xmlInitParser);
  parser_->text = std::move(text);
  parser_->on_element = std::move(on_element);
  xmlSAXHandler handler{};
  handler.initialized = XML_SAX2_MAGIC;
  handler.startElementNs = Parser::begin_element;
  handler.endElementNs = Parser::end_element;
  handler.characters = handler.ignorableWhitespace = handler.cdataBlock = Parser::add_text;
  handler.internalSubset = Parser::refuse_doctype;
  handler.serror = [](void* self, auto* error) { Parser::of(self).note_error(*error); };
  parser_->context.reset(xmlCreatePushParserCtxt(&handler, parser_.get(), nullptr, 0, nullptr));
  if (!parser_->context) throw std::bad_alloc();
  xmlCtxtUseOptions(parser_->context.get(), XML_PARSE_NONET | XML_PARSE_IGNORE_ENC);
}
XmlStream::~XmlStream() = default;

bool XmlStream::read_on() {
  Parser& p = *parser_;
  if (p.ended || p.refusal) return false;
  const auto piece = p.text();
  p.at += piece.size();
  p.ended = piece.empty();
  if (piece.find('\0') != piece.npos) p.refuse(say_order_file("xml_not_utf8"));
  xmlParseChunk(p.context.get(), piece.data(), static_cast<int>(piece.size()), p.ended);
  if (p.thrown) std::rethrow_exception(p.thrown);
  if (p.at - p.last_element_at > kept_bytes_max || xmlDictSize(p.context->dict) > names_max) p.refuse_size();
  if (p.ended && !p.kept_before.empty()) p.refuse(say_order_file("xml_open_element"));
  return !p.refusal;
}

std::size_t XmlStream::line_at(std::size_t depth) const {
  return static_cast<std::size_t>(parser_->lines.at(depth - 1));
}

void XmlStream::refuse(Refusal why) {
  if (!parser_->refusal) parser_->refusal = std::move(why);
}
const std::optional<Refusal>& XmlStream::refusal() const { return parser_->refusal; }
}  // namespace settled
