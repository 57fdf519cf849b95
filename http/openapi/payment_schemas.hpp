// The JSON Schemas of payments over operators.
#pragma once

namespace settled {

inline constexpr char payment_schemas[] = R"json({
"OperatorCode": {"type": "string", "pattern": "^[A-Z0-9]{2,8}-[A-Z]{2}$", "description": "An operator of wallets.", "examples": ["MTN-GH", "TELECEL-GH", "AT-GH"]},
"PaymentState": {"enum": ["INITIATED", "VALIDATING", "PENDING", "PROCESSING", "CONFIRMED", "FAILED", "EXPIRED", "REFUNDED", "CANCELLED"],
  "description": "INITIATED only in the answer to a new payment. REFUNDED: the customer has all the money back."},
"NewPayment": {"type": "object", "additionalProperties": false, "required": ["amount", "currency"], "properties": {
  "type": {"enum": ["collect", "disburse", "transfer"], "description": "collect: from payer_msisdn to account. disburse: from account to payee_msisdn. transfer: from payer_msisdn to payee_msisdn. Required, except with recipient_phone."},
  "amount": {"$ref": "#/components/schemas/Amount"}, "currency": {"$ref": "#/components/schemas/Currency"},
  "payer_msisdn": {"$ref": "#/components/schemas/Msisdn"}, "payee_msisdn": {"$ref": "#/components/schemas/Msisdn"},
  "recipient_phone": {"$ref": "#/components/schemas/Msisdn", "description": "In place of payee_msisdn. Without a type, it is a disbursement, or a transfer if there is a payer_msisdn."},
  "recipient_name": {"type": "string", "minLength": 1, "maxLength": 140, "description": "Goes into the metadata."},
  "user_id": {"type": ["string", "number"], "description": "Goes into the metadata. An id acc_… also stands for account."},
  "payer_operator": {"$ref": "#/components/schemas/OperatorCode"}, "payee_operator": {"$ref": "#/components/schemas/OperatorCode"},
  "account": {"type": "string", "examples": ["acc_01m7z0wyezet59c98c00x5mgaw"], "description": "Your account here: a wallet or a vostro."},
  "reference": {"type": "string", "minLength": 1, "maxLength": 64, "description": "Your own name of the payment."},
  "description": {"type": "string", "minLength": 1, "maxLength": 140, "description": "For the customer."},
  "device": {"type": "string", "minLength": 1, "maxLength": 64, "description": "The device from which the customer pays. Rules against fraud compare it."},
  "metadata": {"type": "object", "description": "Your own data, at most 4096 bytes."}}},
"PaymentReceipt": {"type": "object", "description": "What the first commit recorded; a replay is equal byte for byte.", "required": ["id", "status", "type", "amount", "currency", "created_at", "links"], "properties": {
  "id": {"type": "string"}, "status": {"$ref": "#/components/schemas/PaymentState"}, "type": {"enum": ["collect", "disburse", "transfer"]},
  "amount": {"$ref": "#/components/schemas/AmountText"}, "currency": {"$ref": "#/components/schemas/Currency"},
  "payer_msisdn": {"type": ["string", "null"]}, "payee_msisdn": {"type": ["string", "null"]}, "reference": {"type": ["string", "null"]},
  "description": {"type": ["string", "null"]}, "metadata": {"type": "object"}, "created_at": {"$ref": "#/components/schemas/Time"},
  "failure": {"$ref": "#/components/schemas/Failure"}, "links": {"$ref": "#/components/schemas/PaymentLinks"}}},
"PaymentLinks": {"type": "object", "properties": {"self": {"type": "string"}, "status": {"type": "string"}, "timeline": {"type": "string"}, "routing": {"type": "string"},
  "refund": {"type": "string", "description": "Only in the receipt of a refund, whose self is the payment."}}},
"PaymentStatus": {"type": "object", "required": ["id", "status", "in_doubt", "waiting", "failure", "final"], "properties": {
  "id": {"type": "string"}, "status": {"$ref": "#/components/schemas/PaymentState"},
  "in_doubt": {"type": "boolean", "description": "An operator has given no verdict: it may have paid. We keep asking; do not send a new payment."},
  "waiting": {"type": ["string", "null"], "description": "What it waits for."}, "failure": {"$ref": "#/components/schemas/Failure"}, "final": {"type": "boolean"},
  "refund_of": {"type": "string", "description": "Only of a refund: its payment."}}},
"Payment": {"type": "object", "description": "A payment or a refund. The members refunded and legs of a refund are those of its payment.",
  "required": ["id", "status", "in_doubt", "type", "amount", "currency", "fee", "refunded", "created_at", "legs", "links"], "properties": {
  "id": {"type": "string"}, "status": {"$ref": "#/components/schemas/PaymentState"}, "in_doubt": {"type": "boolean"},
  "waiting": {"type": ["string", "null"]}, "failure": {"$ref": "#/components/schemas/Failure"}, "type": {"enum": ["collect", "disburse", "transfer", "refund"]},
  "refund_of": {"type": "string", "description": "Only of a refund: its payment."}, "reason": {"type": ["string", "null"], "description": "Only of a refund."},
  "amount": {"$ref": "#/components/schemas/AmountText"}, "currency": {"$ref": "#/components/schemas/Currency"},
  "payer_msisdn": {"type": ["string", "null"]}, "payee_msisdn": {"type": ["string", "null"]}, "reference": {"type": ["string", "null"]},
  "payee_id_type": {"type": "string", "description": "Only if a file has named the payee by another id than a number."}, "payee_id": {"type": "string"},
  "description": {"type": ["string", "null"]}, "metadata": {"type": "object"},
  "payer_operator": {"type": ["string", "null"]}, "payee_operator": {"type": ["string", "null"]}, "account": {"type": ["string", "null"]},
  "fee": {"$ref": "#/components/schemas/AmountText"}, "fee_paid_by": {"enum": ["sender", "receiver"]}, "refunded": {"$ref": "#/components/schemas/AmountText"},
  "created_at": {"$ref": "#/components/schemas/Time"}, "ended_at": {"$ref": "#/components/schemas/Time"},
  "legs": {"type": "array", "items": {"$ref": "#/components/schemas/PaymentLeg"}}, "links": {"$ref": "#/components/schemas/PaymentLinks"}}},
"PaymentLeg": {"type": "object", "description": "A settlement of the payment. The next one follows when it has ended.", "required": ["id", "kind", "status", "amount", "currency", "reference"], "properties": {
  "id": {"type": "string"}, "kind": {"enum": ["collection", "payout", "reversal", "repayment"], "description": "reversal: the money could not be paid on, and goes back. repayment: a refund."},
  "flow": {"type": "string", "description": "The refund of a transfer is a refund_collection and then a refund_payout."}, "follows": {"type": ["string", "null"]},
  "status": {"$ref": "#/components/schemas/PaymentState"}, "operator": {"type": ["string", "null"]}, "connector": {"type": ["string", "null"]},
  "amount": {"$ref": "#/components/schemas/AmountText"}, "currency": {"$ref": "#/components/schemas/Currency"},
  "reference": {"type": "string", "description": "Ours at the operator."}, "operator_reference": {"type": ["string", "null"]},
  "attempts": {"type": "integer"}, "in_doubt": {"type": "boolean"}, "waiting": {"type": ["string", "null"]}, "failure": {"$ref": "#/components/schemas/Failure"},
  "created_at": {"$ref": "#/components/schemas/Time"}, "ended_at": {"$ref": "#/components/schemas/Time"}}},
"PaymentRefund": {"type": "object", "required": ["id", "refund_of", "status", "amount", "currency", "created_at"], "properties": {
  "id": {"type": "string"}, "refund_of": {"type": "string"}, "status": {"$ref": "#/components/schemas/PaymentState"},
  "amount": {"$ref": "#/components/schemas/AmountText"}, "currency": {"$ref": "#/components/schemas/Currency"}, "payee_msisdn": {"type": "string"},
  "reason": {"type": ["string", "null"]}, "waiting": {"type": ["string", "null"]}, "created_at": {"$ref": "#/components/schemas/Time"},
  "links": {"$ref": "#/components/schemas/PaymentLinks"}}}
})json";

}  // namespace settled
