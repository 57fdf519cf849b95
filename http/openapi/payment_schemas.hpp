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
  "metadata": {"type": "object", "description": "Your own data, at most 4096 bytes."}}}
})json";

}  // namespace settled
