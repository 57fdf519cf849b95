// What a merchant wants to know first: when it is paid next, what came in, and what went out.
import { session, type Shown } from "../../api";
import { FigureCard } from "../../kit/page";
import { Money } from "../../kit/parts";
import { Link, to } from "../../route";
import { may, useAsked } from "../../store";
import { t } from "../../text";
import { maySend } from "../file_upload";
import { sayNextTime } from "../settings/sentences";
import type { Day } from "./figures";

export function MerchantDay({ day, currency }: { day?: Day; currency?: string }) {
  const path = `/api/v1/merchants/${encodeURIComponent(session.value?.participant ?? "")}`;
  const wallets = useAsked<Shown<"Merchant">>(may("accounts:read") ? path : null, 60).data?.wallets ?? [];
  const shown = currency ?? wallets[0]?.currency;
  if (!shown || !wallets.length) return null;
  return (
    <>
      <div class="figures">
        {wallets
          .filter((wallet) => wallet.plan && wallet.currency === shown)
          .map(({ id, next_settlement: next }) => (
            <FigureCard key={id} label={t("next_settlement")} note={next ? sayNextTime(next.at) : t("next_none")}>
              <Money amount={next?.amount ?? "0"} currency={shown} />
            </FigureCard>
          ))}
        <FigureCard label={t("money_in")}>
          <Money amount={day?.money_in ?? "0"} currency={shown} />
        </FigureCard>
        <FigureCard label={t("money_out")} note={t("money_out_note")}>
          <Money amount={day?.money_out ?? "0"} currency={shown} />
        </FigureCard>
      </div>
      <div class="actions">
        <Link class="button" href={to("merchants")}>
          {t("see_settlements")}
        </Link>
        {maySend() && (
          <Link class="button" href={to("files")}>
            {t("pay_salaries")}
          </Link>
        )}
      </div>
    </>
  );
}
