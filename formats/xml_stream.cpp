#include "formats/xml_stream.hpp"

#include "formats/xml_guard.hpp"
#include "text/catalogue.hpp"
#include "text/catalogue_bulk.hpp"
#include "text/utf8.hpp"

#include <pugixml.hpp>

#include <libxml/SAX2.h>
#include <libxml/parser.h>
#include <mutex>
#include <vector>

namespace settled {
namespace {
/// The tree may have about this size, and so may one tag or comment. A transfer needs a few KiB.
constexpr std::size_t kept_bytes_max = 128 * 1024;
constexpr std::size_t node_bytes = 64;
/// libxml2 remembers each name until the end. ISO 20022 messages have a few hundred.
constexpr int names_max = 10'000;

const char* chars(const xmlChar* text) { return text ? reinterpret_cast<const char*>(text) : ""; }
}  // namespace

struct XmlStream::Parser {
  FileBytes content;
  OnElement on_element;
  std::unique_ptr<xmlParserCtxt, decltype(&xmlFreeParserCtxt)> context{nullptr, xmlFreeParserCtxt};
  pugi::xml_document tree;
  pugi::xml_node open = tree;
  bool has_children = false;                // the open element, also if they were removed
  std::size_t kept = 0;                     // bytes of the tree
  std::vector<std::size_t> kept_before;     // the same before each open element
  std::size_t at = 0, last_element_at = 0;  // in the content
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
  void add_attribute(const char* name, const std::string& value) {
    count_node(value.size());
    open.append_attribute(name).set_value(value.c_str());
  }

  static void begin_element(void* self, const xmlChar* name, const xmlChar*, const xmlChar* name_space, int,
                            const xmlChar**, int attribute_count, int, const xmlChar** attributes) {
    Parser& p = of(self);
    if (const auto most = XmlLimits{}.depth_max; p.kept_before.size() == most)
      p.refuse(say("xml_too_deep", most));
    if (p.refusal) return;
    p.kept_before.push_back(p.kept);
    p.count_node(std::string_view(chars(name)).size());
    p.open = p.open.append_child(chars(name));
    p.has_children = false;
    p.last_element_at = p.at;
    if (p.kept_before.size() == 1) p.add_attribute("xmlns", chars(name_space));
    // Five pointers for each attribute: name, prefix, namespace, and both ends of the value.
    for (int i = 0; i < attribute_count; ++i, attributes += 5)
      if (!attributes[1]) p.add_attribute(chars(attributes[0]), {attributes[3], attributes[4]});
  }

  static void end_element(void* self, const xmlChar*, const xmlChar*, const xmlChar*) {
    Parser& p = of(self);
    if (p.refusal) return;
    const auto element = p.open;
    p.open = element.parent();
    p.has_children = true;
    if (p.on_element(element, p.kept_before.size())) {
      p.open.remove_child(element);
      p.kept = p.kept_before.back();
    }
    p.kept_before.pop_back();
  }

  static void add_text(void* self, const xmlChar* begin, int size) {
    Parser& p = of(self);
    const std::string text(chars(begin), static_cast<std::size_t>(size));
    const bool indentation = p.has_children && text.find_first_not_of(" \t\r\n") == text.npos;
    if (p.refusal || indentation) return;
    p.count_node(text.size());
    p.open.append_child(pugi::node_pcdata).set_value(text.c_str());
  }

  /// Stops before the parser reads any entity.
  static void refuse_doctype(void* self, const xmlChar*, const xmlChar*, const xmlChar*) {
    of(self).refuse(say("xml_doctype", "<!DOCTYPE"));
    xmlStopParser(of(self).context.get());
  }

  void note_error(const xmlError& error) {
    if (error.level != XML_ERR_FATAL) return;
    if (ended && !kept_before.empty()) return refuse(say("xml_open_element"));
    const std::string_view message = error.message ? error.message : "";
    refuse(say("xml_broken", excerpt(message.substr(0, message.find('\n'))), error.line));
  }
};

XmlStream::XmlStream(FileBytes content, OnElement on_element) : parser_(std::make_unique<Parser>()) {
  static std::once_flag once;
  std::call_once(once, xmlInitParser);
  parser_->content = std::move(content);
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
  // The text must be UTF-8, whatever the file declares.
  xmlCtxtUseOptions(parser_->context.get(), XML_PARSE_NONET | XML_PARSE_IGNORE_ENC);
}
XmlStream::~XmlStream() = default;

bool XmlStream::read_on() {
  Parser& p = *parser_;
  if (p.ended || p.refusal) return false;
  const auto piece = p.content.read(p.at);
  p.at += piece.size();
  p.ended = piece.empty();
  if (piece.find('\0') != piece.npos) p.refuse(say("xml_not_utf8"));
  xmlParseChunk(p.context.get(), piece.data(), static_cast<int>(piece.size()), p.ended);
  if (p.at - p.last_element_at > kept_bytes_max || xmlDictSize(p.context->dict) > names_max) p.refuse_size();
  if (p.ended && !p.kept_before.empty()) p.refuse(say("xml_open_element"));
  return !p.refusal;
}

void XmlStream::refuse(Refusal why) {
  if (!parser_->refusal) parser_->refusal = std::move(why);
}
const std::optional<Refusal>& XmlStream::refusal() const { return parser_->refusal; }
}  // namespace settled
