// A list of payments, added up for each bank that has ordered them.
import type { Settlement } from "../api";
import { sums } from "../format";
import { Money, Section, usePayerNames } from "../kit/parts";
import { t } from "../text";

/** The banks that have sent these payments. Operators such as MTN-GH have only passed theirs on. */
export function Payers({ title, payments, more }: { title: string; payments: Pick<Settlement, "from_bank" | "amount" | "currency">[]; more: boolean }) {
  const nameOf = usePayerNames();
  const payers = [...new Set(payments.map((payment) => payment.from_bank))].filter((payer) => /^[A-Z0-9]+$/.test(payer));
  if (!payers.length) return null;
  return (
    <Section title={title}>
      <table class="plain">
        <tbody>
          {payers.map((payer) => {
            const own = payments.filter((payment) => payment.from_bank === payer);
            return (
              <tr key={payer}>
                <td>{nameOf(payer) || payer} <small>{nameOf(payer) && payer}</small></td>
                <td class="right money">{t("payments", { count: own.length })}</td>
                <td class="right">{sums(own).map((sum) => <div key={sum.currency}><Money {...sum} /></div>)}</td>
              </tr>
            );
          })}
        </tbody>
      </table>
      {more && <p class="hint">{t("payers_of_newest", { count: payments.length })}</p>}
    </Section>
  );
}
