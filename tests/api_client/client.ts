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

// @ts-expect-error: a field that the API does not know
const wrong: Order = { ...order, amuont: "1" };
export default wrong;
