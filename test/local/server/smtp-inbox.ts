import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { buffer } from "node:stream/consumers";
import PostalMime from "postal-mime";
import { SMTPServer, type SMTPServerOptions } from "smtp-server";

export const smtpPassword = "s3cret/mật khẩu";

type Received = Record<"at" | "html" | "id" | "raw" | "subject" | "text" | "to", string>;

export async function findFreePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await server[Symbol.asyncDispose]();
  return port;
}

/**
 * Starts a real SMTP server on loopback that requires a login and keeps its emails in memory. While `discards` returns
 * true, it accepts emails and keeps none.
 */
export async function startSmtpInbox(options: SMTPServerOptions = {}, discards = () => false) {
  const mails: Received[] = [];
  /** The status or the whole reply with which an address, or the content under `DATA`, is refused. */
  const refusals = new Map<string, number | string>();
  const refuse = (key: string) => {
    const reply = refusals.get(key)?.toString();
    if (reply === undefined) return null;
    const responseCode = Number(reply.slice(0, 3));
    return Object.assign(new Error(`${reply.slice(4)} <${key}>`.trim()), { responseCode });
  };
  const port = await findFreePort();
  const listen = async () => {
    const started = new SMTPServer({
      closeTimeout: 1,
      disableReverseLookup: true,
      // A careless server repeats the password, which the host must not pass on.
      onAuth: ({ username, password }, _session, done) => {
        done(password === smtpPassword ? null : new Error(`Wrong: ${password}`), {
          user: username,
        });
      },
      onMailFrom: ({ address }, _session, done) => {
        done(refuse(address));
      },
      onRcptTo: ({ address }, _session, done) => {
        done(refuse(address));
      },
      onData: (stream, { envelope }, done) => {
        const receive = async () => {
          const raw = (await buffer(stream)).toString();
          const { subject = "", text = "", html = "", date = "", messageId = "" } = await PostalMime.parse(raw);
          const to = envelope.rcptTo.map(({ address }) => address).join(", ");
          const refusal = refuse("DATA");
          if (!refusal && !discards()) mails.push({ id: messageId, at: date, to, subject, text, html, raw });
          done(refusal);
        };
        void receive();
      },
      ...options,
    });
    // Clients that refuse the certificate, or are killed, reset their connection.
    started.on("error", () => undefined);
    await once(started.listen(port, "127.0.0.1"), "listening");
    return started;
  };
  let server = await listen();
  const stop = () =>
    new Promise<void>((resolve) => {
      server.close(resolve);
    });
  return {
    mails,
    refusals,
    url: (password = smtpPassword) => `smtp://suyton:${encodeURIComponent(password)}@127.0.0.1:${port}`,
    stop,
    restart: async () => {
      server = await listen();
    },
    [Symbol.asyncDispose]: stop,
  };
}
