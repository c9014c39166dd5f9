import { createHash, generateKeyPairSync, randomBytes, sign } from "node:crypto";

/**
 * Creates a fake WebAuthn authenticator with one passkey. Its responses are serialised as a browser
 * sends them.
 */
export const anAuthenticator = (site = "https://suyton.example") => {
  const { privateKey, publicKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const { x = "", y = "" } = publicKey.export({ format: "jwk" });
  const id = randomBytes(32);
  let counter = 0;

  const clientData = (type: string, challenge: string, origin: string) =>
    Buffer.from(JSON.stringify({ type, challenge: base64(challenge), origin, crossOrigin: false }));
  /** Flags: 1 is user present, 4 user verified, and 64 attested credential data included. */
  const authenticatorData = (flags: number) => {
    const count = Buffer.alloc(4);
    count.writeUInt32BE((counter += 1));
    return Buffer.concat([sha256(new URL(site).hostname), Buffer.from([flags]), count]);
  };
  const serialise = (response: Readonly<Record<string, Buffer>>) =>
    JSON.stringify({
      id: base64(id),
      rawId: base64(id),
      type: "public-key",
      clientExtensionResults: {},
      response: Object.fromEntries(Object.entries(response).map(([name, bytes]) => [name, base64(bytes)])),
    });

  return {
    id: base64(id),
    register: (challenge: string, origin = site): string => {
      const data = Buffer.concat([
        authenticatorData(0x45),
        Buffer.alloc(16),
        Buffer.from([0, id.length]),
        id,
        // The public key as CBOR: {1: 2, 3: -7, -1: 1, -2: x, -3: y}.
        Buffer.from([0xa5, 0x01, 0x02, 0x03, 0x26, 0x20, 0x01, 0x21, 0x58, 32]),
        Buffer.from(x, "base64url"),
        Buffer.from([0x22, 0x58, 32]),
        Buffer.from(y, "base64url"),
      ]);
      return serialise({
        clientDataJSON: clientData("webauthn.create", challenge, origin),
        // {"fmt": "none", "attStmt": {}, "authData": data}
        attestationObject: Buffer.concat([
          Buffer.from([0xa3, 0x63]),
          Buffer.from("fmt"),
          Buffer.from([0x64]),
          Buffer.from("none"),
          Buffer.from([0x67]),
          Buffer.from("attStmt"),
          Buffer.from([0xa0, 0x68]),
          Buffer.from("authData"),
          Buffer.from([0x58, data.length]),
          data,
        ]),
      });
    },
    /** `owner` is returned as the user handle, for a discoverable credential. */
    authenticate: (challenge: string, origin = site, owner?: string): string => {
      const clientDataJSON = clientData("webauthn.get", challenge, origin);
      const data = authenticatorData(0x05);
      const signature = sign("sha256", Buffer.concat([data, sha256(clientDataJSON)]), privateKey);
      const assertion = { clientDataJSON, authenticatorData: data, signature };
      return serialise({
        ...assertion,
        ...(owner !== undefined && { userHandle: Buffer.from(owner) }),
      });
    },
  };
};

const sha256 = (data: string | Buffer) => createHash("sha256").update(data).digest();
const base64 = (data: string | Buffer) => Buffer.from(data).toString("base64url");
