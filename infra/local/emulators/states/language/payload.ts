import { StateError } from "../errors.ts";

/** `JSON.parse`, typed as `unknown`. */
export const fromJson = (text: string): unknown => JSON.parse(text);

/** Step Functions' payload limit, in UTF-8. */
const maxPayloadBytes = 262_144;

/** Returns `payload`, or throws States.DataLimitExceeded if it is over 256 KiB. */
export function checkPayloadSize(payload: unknown, label: string): unknown {
  if (exceedsPayloadLimit(JSON.stringify(payload))) {
    throw new StateError(
      "States.DataLimitExceeded",
      `The state/task returned a result with a size exceeding the maximum number of bytes service limit: ${label}.`,
    );
  }
  return payload;
}

/** Whether a string exceeds Step Functions' 256 KiB payload limit. */
export const exceedsPayloadLimit = (text: string): boolean =>
  text.length > maxPayloadBytes || Buffer.byteLength(text) > maxPayloadBytes;
