import { stopWhenOrphaned } from "../program/signals.js";

// Preloaded into every command: the launcher cannot forward a SIGKILL.
stopWhenOrphaned();
