#include "formats/statements/statement_file.hpp"

#include "formats/file_kind.hpp"
#include "formats/statements/camt_reader.hpp"
#include "formats/statements/json_reader.hpp"
#include "formats/statements/mt_fields.hpp"
#include "formats/statements/mt_reader.hpp"
#include "formats/statements/sheet_reader.hpp"
#include "text/catalogue/statements.hpp"

namespace settled {

StatementFile read_statements(const FileBytes& content, const StatementChoices& choices,
                              const StatementSink& sink, const StatementLimits& limits) {
  if (content.size() > limits.file_bytes_max)
    return {file_refusal(say_statement("statement_file_large", limits.file_bytes_max >> 20U),
                         say_statement("statement_period"))};
  const auto kind = kind_of_file(content);
  if (!kind) return {file_refusal(kind.refusal().detail, say_statement("statement_formats"))};
  StatementBuilder builder(sink, limits);
  StatementFile file;
  if (*kind == FileKind::xml)
    read_camt(content, builder);
  else if (*kind == FileKind::text && begins_as_json(content.read(0)))
    read_json_statement(content, builder);
  else if (*kind == FileKind::text && has_mt_fields(text_pieces(content)()))
    read_mt(content, builder);
  else if (content.size() > 0)
    file.columns = read_statement_sheet(content, choices, builder);
  builder.end();
  if (builder.statements() == 0)
    builder.refuse(file_refusal(say_statement("no_statement"), say_statement("statement_formats")));
  file.refusal = builder.refusal();
  return file;
}

}  // namespace settled
