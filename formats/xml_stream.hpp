// Reads an XML file of any size with little memory. libxml2 parses it piece by piece into a tree, and the
// caller removes each element that it has read.
#pragma once
#include "domain/refusal.hpp"
#include "formats/pieces.hpp"

#include <functional>
#include <memory>
#include <optional>

namespace pugi {
class xml_node;
}

namespace settled {

/// The text of an XML file as UTF-8. It may be UTF-16, or declare a Western encoding. Errors: malformed_body.
Result<Pieces> xml_text(const FileBytes& content);

class XmlStream {
 public:
  /// Called at the end of each element. The root has depth 1, and elements have no prefix. True removes the
  /// element from the tree.
  using OnElement = std::function<bool(const pugi::xml_node& element, std::size_t depth)>;

  /// The text must be UTF-8, whatever it declares.
  XmlStream(Pieces text, OnElement on_element);
  ~XmlStream();

  /// Parses the next piece. Returns false if the file has ended, or is refused.
  bool read_on();
  /// During `OnElement`: the line in which that element, or the one around it at this depth, begins.
  std::size_t line_at(std::size_t depth) const;
  /// Ends the reading. The first refusal stays.
  void refuse(Refusal why);
  /// The stream itself refuses broken XML, any DOCTYPE, too deep nesting and a tree that grows too large.
  const std::optional<Refusal>& refusal() const;

 private:
  struct Parser;
  std::unique_ptr<Parser> parser_;
};

}  // namespace settled
