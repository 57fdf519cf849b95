// An XSD, such as a bank's own subset of a message. libxml2 validates.
#pragma once
#include <memory>
#include <string>

namespace settled {

/// Thread-safe.
class XmlSchema {
 public:
  /// Reads the file and those that it includes, but nothing from the network. Throws std::runtime_error.
  explicit XmlSchema(const std::string& file);

  std::string target_namespace() const;
  /// The first thing that is wrong with the document; empty: it is valid.
  std::string fault_in(const std::string& document) const;

 private:
  struct Parsed;
  std::shared_ptr<const Parsed> parsed_;
};
}  // namespace settled
