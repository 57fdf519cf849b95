// Connects a bank or an operator: one form with a test, and one approval.
import { useMemo, useState } from "preact/hooks";
import { post, Refusal, type Shown, tryOut } from "../../api";
import { applying, type Spec, type Values } from "../../kit/fields";
import { FormPanel } from "../../kit/form";
import { StateLabel } from "../../kit/page";
import { Copied, Trouble } from "../../kit/parts";
import { banks, useAsked } from "../../store";
import { lang, t } from "../../text";
import { useProposals } from "../proposal";
import { nameOf, type Offer, placeOf, questions, requestOf, secretsOf } from "./questions";

function SecretPlaces({ values, name, prefixes }: { values: Values; name: string; prefixes: string[] }) {
  const places = secretsOf(values).map((secret) => ({ secret, place: placeOf(secret, name, values, prefixes) ?? "" }));
  const first = places[0]?.place;
  return (
    <fieldset class="secret-places">
      <legend>{t("secrets_title")}</legend>
      <p>
        {t(!first ? "secrets_need_address" : first.startsWith("file:") ? "secrets_in_files" : "secrets_in_store", { count: places.length })}
      </p>
      {first &&
        places.map(({ secret, place }) => (
          <p key={secret}>
            <b>{t(`secret_${secret}`)}</b>
            <Copied text={place.replace(/^file:/, "sudo install -D -o settled -m 600 /dev/stdin ")} />
          </p>
        ))}
    </fieldset>
  );
}

/** The server names settings, and the form has questions. A problem stands at its question, if it has one. */
function inTermsOf(asked: Spec[], values: Values, error: unknown): unknown {
  if (!(error instanceof Refusal) || !error.fields.length) return error;
  const others: Record<string, string> = { name: "title", paying_bank: "bic", bank: "bic", banks: "bic", 0: "opens_account" };
  const fields = error.fields.map(({ pointer, words }) => {
    const last = pointer.split("/").at(-1) ?? "";
    return { pointer: others[last] ?? last, words };
  });
  const lines = fields.map(({ pointer, words }) => {
    const secret = secretsOf(values).find((one) => one === pointer);
    const label = asked.find(({ name }) => name === pointer)?.label ?? (secret && (`secret_${secret}` as const));
    // The forms of a reference are of no use to a person who has not typed one.
    const said = secret && !values.elsewhere ? words.replace(/ → .*/, ".") : words;
    return label ? `${t(label)} — ${said}` : said;
  });
  return new Refusal(error.status, error.code, lines.join("\n"), "", "", fields);
}

function Questions({ offer, prefixes, taken, close }: { offer: Offer; prefixes: string[]; taken: string[]; close: () => void }) {
  const [hasFailed, setFailed] = useState(false);
  // The names stay as they were, so that the places of the secrets do not change under the reader's eyes.
  const [names] = useState(taken);
  const asks = useMemo(
    () => questions(offer, ({ values }) => <SecretPlaces values={values} name={nameOf(values, names)} prefixes={prefixes} />),
    [offer, lang.value],
  );
  const specs: Spec[] = [...asks, { name: "despite_test", label: "ask_despite_test", kind: "flag", when: () => hasFailed }];
  const send = async <T,>(how: (body: unknown) => Promise<T>, values: Values): Promise<T> => {
    const asked = applying(specs, values);
    try {
      const request = requestOf(specs, values, nameOf(values, names), prefixes);
      const wait = request.settings.not_found_final_after_ms;
      if (wait !== undefined && !(wait >= 1_000 && wait <= 86_400_000))
        throw new Refusal(422, "", "", "", "", [{ pointer: "not_found_final_after_ms", words: t("ask_not_found_range") }]);
      return await how(request);
    } catch (error) {
      throw inTermsOf(asked, values, error);
    }
  };
  const test = async (values: Values) => {
    const { outcome, text } = await send((body) => tryOut<Shown<"ConnectorTest">>("/api/v1/connector-tests", body), values);
    if (outcome === "fails" && !values.despite_test) {
      setFailed(true);
      throw new Error(text);
    }
    return (
      <>
        {values.type !== "on_us" && (
          <p class="test-result">
            <StateLabel tone={outcome === "works" ? "good" : "wait"}>{text}</StateLabel>
          </p>
        )}
        <p>{t("connector_second_person")}</p>
      </>
    );
  };
  return (
    <FormPanel
      title={t(offer === "operators" ? "connect_operator" : "connect_bank")}
      verb={t("connector_propose")}
      reviewVerb={t("connect_test")}
      specs={specs}
      start={{ opens_account: true, kind: "treasury" }}
      review={test}
      act={(values) => send((body) => post("/api/v1/connectors", body), values)}
      close={close}
    />
  );
}

export function Connect({ offer, close }: { offer: Offer; close: () => void }) {
  const { data, refusal } = useAsked<Shown<"Setup">>("/api/v1/setup", 0);
  const proposals = useProposals();
  if (!data || !proposals.answered) return <Trouble refusal={refusal} />;
  const taken = [...(banks.value ?? []).map(({ name }) => name), ...proposals.open.map(({ id }) => id.replace(/^connector:/, ""))];
  return <Questions offer={offer} prefixes={data.secret_prefixes} taken={taken} close={close} />;
}
