import { StaleWrite } from "./pure/errors.ts";

/** Resolves to false if the write lost to a concurrent or earlier one. Any other error is thrown. */
export async function tryWrite(write: Promise<unknown>): Promise<boolean> {
  try {
    await write;
    return true;
  } catch (error) {
    if (error instanceof StaleWrite) return false;
    throw error;
  }
}
