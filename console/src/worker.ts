// The shared worker: one for all tabs of this browser with the same client and language.
import { Feed, type News } from "./feed";

declare const self: { name: string; onconnect: (event: MessageEvent) => void };

const ports = new Set<MessagePort>();
const [language = "en", seesBanks] = self.name.split(" ");
const feed = new Feed(language, seesBanks === "true", (news: News) => {
  for (const port of ports) port.postMessage(news);
});
self.onconnect = (event) => {
  const port = event.ports[0]!;
  ports.add(port);
  port.onmessage = (message: MessageEvent<string>) => {
    if (message.data === "again") feed.again();
    if (message.data === "bye") ports.delete(port);
  };
  feed.greet((news) => port.postMessage(news));
};
