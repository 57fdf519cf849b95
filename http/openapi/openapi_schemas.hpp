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
"OperatorCode": {"type": "string", "pattern": "^[A-Z0-9]{2,8}-[A-Z]{2}$", "description": "An operator of wallets.", "examples": ["MTN-GH", "TELECEL-GH", "AT-GH"]},
"PaymentState": {"enum": ["INITIATED", "VALIDATING", "PENDING", "PROCESSING", "CONFIRMED", "FAILED", "EXPIRED", "REFUNDED", "CANCELLED"],
  "description": "INITIATED only in the answer to a new payment. REFUNDED: the customer has all the money back."},
"BulkPolicy": {"enum": ["continue", "stop_on_error", "all_or_nothing"], "default": "continue"},
"BulkState": {"enum": ["CHECKING", "DRAFT", "CHECKED", "REFUSED", "APPROVED", "RUNNING", "PAUSED", "STOPPED", "DONE"]},
"BulkStatus": {"enum": ["PENDING", "PROCESSING", "COMPLETED", "FAILED"]},
"AccountKind": {"enum": ["nostro", "vostro", "wallet", "treasury", "fee", "suspense", "clearing", "transit",
  "debt", "own_transit", "cost", "income", "tax", "equity"]},
"Tier": {"type": "integer", "minimum": 0, "maximum": 9, "description": "Of a wallet: how well its owner is known. The records wallet_limits have the limits of each tier."},
"Msisdn": {"type": "string", "examples": ["+221771234567"], "description": "A phone number with its country code. Blanks, hyphens and a leading 00 are read, too."},
"Live": {"type": "object", "required": ["status"], "properties": {"status": {"const": "live"}}},
"Places": {"type": "object", "additionalProperties": {"type": "string"}},
"KeyOfTwoPeople": {"type": "boolean", "description": "Another person approves the key, also where one would do."},
"Words": {"type": "array", "items": {"type": "string"}, "description": "What the approver reads: sentences with amounts, accounts, names and the bank's text, in the language of the request. Only the answer to a GET has them."},
"EventTypes": {"type": "array", "minItems": 1, "items": {"type": "string"}, "examples": [["payment.*", "refund.failed"]], "description": "Types, families or *, which is the default."}
})json";

}  // namespace settled
