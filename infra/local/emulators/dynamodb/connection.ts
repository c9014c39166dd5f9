import { connect } from "node:net";

export type DatabaseReply = { readonly status: number; readonly body: string };

/** A keep-alive connection to the database process, for one request at a time. */
export type Connection = {
  readonly send: (operation: string, body: string) => Promise<DatabaseReply>;
  readonly isOpenTo: (port: number) => boolean;
  readonly close: () => void;
};

/** The database requires a signature but does not verify it. */
const fixedHeaders = [
  "host: 127.0.0.1",
  "content-type: application/x-amz-json-1.0",
  "x-amz-date: 20260101T000000Z",
  "authorization: AWS4-HMAC-SHA256 Credential=LOCAL/20260101/local/dynamodb/aws4_request, SignedHeaders=host;x-amz-date, Signature=0",
].join("\r\n");

/**
 * Speaks the little HTTP that the database needs, at a fraction of the CPU time of `node:http`.
 * Every reply of the database has a `content-length`.
 */
export function openConnection(port: number): Connection {
  const socket = connect({ host: "127.0.0.1", port, noDelay: true });
  let pending: PromiseWithResolvers<DatabaseReply> | undefined;
  let chunks: Buffer[] = [];
  let missingBytes = 0;

  socket.on("error", (error) => pending?.reject(error));
  socket.on("close", () => pending?.reject(new Error("The database closed the connection")));
  socket.on("data", (chunk: Buffer) => {
    chunks.push(chunk);
    missingBytes -= chunk.length;
    if (missingBytes > 0) return;
    const received = Buffer.concat(chunks);
    const head = parseHead(received);
    if (head === "incomplete") return;
    if (head === "malformed") {
      socket.destroy(new Error("The database's reply has no status or length"));
      return;
    }
    missingBytes = head.bodyEnd - received.length;
    if (missingBytes > 0) return;
    chunks = [];
    // An idle connection must not keep the process alive.
    socket.unref();
    pending?.resolve({ status: head.status, body: received.toString("utf8", head.bodyStart) });
  });

  return {
    send: (operation, body) => {
      pending = Promise.withResolvers();
      const target = `x-amz-target: DynamoDB_20120810.${operation}`;
      const length = `content-length: ${Buffer.byteLength(body)}`;
      socket
        .ref()
        .write(`POST / HTTP/1.1\r\n${fixedHeaders}\r\n${target}\r\n${length}\r\n\r\n${body}`);
      return pending.promise;
    },
    isOpenTo: (wanted) => wanted === port && socket.writable,
    close: () => {
      socket.destroy();
    },
  };
}

function parseHead(received: Buffer) {
  const headEnd = received.indexOf("\r\n\r\n");
  if (headEnd < 0) return "incomplete";
  const head = received.toString("latin1", 0, headEnd);
  const [, status, length] = /^HTTP\/1\.1 (\d{3}).*\r\ncontent-length: (\d+)/isu.exec(head) ?? [];
  if (length === undefined) return "malformed";
  const bodyStart = headEnd + 4;
  return { status: Number(status), bodyStart, bodyEnd: bodyStart + Number(length) };
}
