// What a partner's engineer writes first. It only has to compile: a misspelt field is then an error.
import { connect, type Schemas } from "settled-client";

type Order = Schemas["Order"];

const client = connect({ url: "http://127.0.0.1:8086", key: "key" });

// Only what is required.
const order: Order = {
  obligation_id: "OB-1",
  from_bank: "ABIDCIAB",
  to_bank: "DAKRSNDA",
  amount: "150000",
  currency: "XOF",
};

export async function pay(): Promise<string> {
  const { data, error } = await client.POST("/api/v1/settlements", {
    params: { header: { "Idempotency-Key": "order-1" } },
    body: order,
  });
  if (error) return `${error.code}: ${error.detail}`;
  return data.id;
}

export async function failed(): Promise<string[]> {
  const { data } = await client.GET("/api/v1/settlements", {
    params: { query: { status: ["FAILED", "ROLLED_BACK"], limit: 10 } },
  });
  return (data?.data ?? []).map((one) => `${one.id} ${one.amount} ${one.failure?.code ?? ""}`);
}

export async function openAccount(): Promise<string | undefined> {
  const { data } = await client.POST("/api/v1/accounts", { body: { kind: "vostro", bank: "ABIDCIAB", currency: "XOF" } });
  return data?.id;
}

// Each value has the type of its kind of record.
export async function enrolMerchant(wallet: string): Promise<void> {
  const named = (name: string) => ({ path: { name } });
  await client.PUT("/api/v1/records/participant/{name}", { params: named("shop"), body: { value: { kind: "merchant", name: "Shop" } } });
  await client.PUT("/api/v1/records/fee_schedule/{name}", {
    params: named("XOF-collect@shop"),
    body: { value: { paid_by: "receiver", bands: [{ percent: "1.5" }] } },
  });
  const bank_account = { name: "Shop", account_number: "SN08SN0100152000048500003035", bank: "DAKRSNDA" };
  const plan: Schemas["MerchantPlanValue"] = { merchant: "shop", currency: "XOF", bank_account, delay_days: 2 };
  await client.PUT("/api/v1/records/merchant_plan/{name}", { params: named(wallet), body: { value: plan } });
  // @ts-expect-error: a number of days is no text
  await client.PUT("/api/v1/records/merchant_plan/{name}", { params: named(wallet), body: { value: { ...plan, delay_days: "2" } } });
}

export async function addMerchant(): Promise<(string | number | undefined)[]> {
  const bank_account = { name: "Shop", account_number: "SN08SN0100152000048500003035", bank: "DAKRSNDA" };
  const shop = { name: "Shop", msisdn: "+221770009401", currency: "XOF", price: { percent: "1.5" }, admin: { name: "Fatou Sow" } } as const;
  await client.POST("/api/v1/merchants", { body: { ...shop, plan: { bank_account, delay_days: 2 } } });
  // @ts-expect-error: a plan needs its bank account
  await client.POST("/api/v1/merchants", { body: { ...shop, plan: { delay_days: 2 } } });
  const { data } = await client.GET("/api/v1/merchants/{name}", { params: { path: { name: "shop" } } });
  return (data?.prices ?? []).map(({ value }) => ("bands" in value ? value.bands?.[0]?.percent : undefined));
}

// @ts-expect-error: a field that the API does not know
const wrong: Order = { ...order, amuont: "1" };
export default wrong;
