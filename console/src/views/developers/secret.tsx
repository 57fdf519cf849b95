// A secret that the server tells only once. It is gone when the view is left.
import { Card } from "../../kit/page";
import { Copied } from "../../kit/parts";
import { type TextId, t } from "../../text";

export function Secret({ text, title, hint }: { text?: string; title: TextId; hint: TextId }) {
  return (
    <div role="status" class="secret">
      {text && (
        <Card title={t(title)}>
          <p>
            <Copied key={text} text={text} />
          </p>
          <small>{t(hint)}</small>
        </Card>
      )}
    </div>
  );
}
