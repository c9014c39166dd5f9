import { setTimeout as sleep } from "node:timers/promises";
import { readSetting } from "../../platform/setting.ts";
import { provide } from "../../platform/inject.ts";
import { sha256Hex } from "../dynamodb/keys.ts";
import { systemClock, systemRandom } from "../system.ts";

export const clock = provide("clock", () => systemClock);

/** Provides the cryptographically secure random generator. */
export const random = provide("random", () => systemRandom);

/** Provides a function that sleeps for a number of milliseconds. */
export const pause = provide("pause", () => sleep);

/** Provides the SHA-256 hash function. */
export const hasher = provide("hasher", () => sha256Hex);

/** Provides the public base URL of the site. */
export const publicUrl = provide("publicUrl", () => readSetting("PUBLIC_URL"));
