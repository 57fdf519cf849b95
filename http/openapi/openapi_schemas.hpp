// The JSON Schemas that several resources use. The others are in the resource files. The fields of an order
// come from domain/settlements/order_fields.cpp.
#pragma once

namespace settled {

inline constexpr char common_schemas[] = R"json({
"Amount": {"description": "Decimal text with at most the currency's decimals; in a request also a JSON number, whose digits are taken as text.",
  "oneOf": [{"type": "string", "pattern": "^[0-9]+(\\.[0-9]+)?$"}, {"type": "number", "exclusiveMinimum": 0}], "examples": ["150000", "150.25"]},
"AmountText": {"type": "string", "pattern": "^-?[0-9]+(\\.[0-9]+)?$", "examples": ["150.25"]},
"Bic": {"type": "string", "pattern": "^[A-Z0-9]{4}[A-Z]{2}[A-Z0-9]{2}([A-Z0-9]{3})?$", "examples": ["ABIDCIAB"]},
"Currency": {"type": "string", "pattern": "^[A-Z]{3}$", "description": "ISO 4217", "examples": ["XOF", "GHS"]},
"Status": {"enum": ["PENDING", "VALIDATING", "FUNDS_LOCKED", "EXECUTING", "CONFIRMING", "COMPLETED", "FAILED", "ROLLED_BACK"]},
"Priority": {"enum": ["NORMAL", "HIGH", "URGENT"], "default": "NORMAL"},
"Method": {"enum": ["SWIFT", "SEPA", "LOCAL_ACH", "MOCK"], "default": "LOCAL_ACH"},
"Time": {"type": ["string", "null"], "format": "date-time"},
"ReasonText": {"type": "string", "minLength": 1, "maxLength": 500},
"Cancellation": {"type": "object", "additionalProperties": false, "properties": {"reason": {"$ref": "#/components/schemas/ReasonText"}}},
"Reason": {"type": "object", "additionalProperties": false, "required": ["reason"], "properties": {"reason": {"$ref": "#/components/schemas/ReasonText"}}}
})json";

}  // namespace settled
