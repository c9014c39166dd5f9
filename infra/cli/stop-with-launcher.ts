import { stopWhenOrphaned } from "../signals.ts";

// Preloaded into every command: the launcher cannot forward a SIGKILL.
stopWhenOrphaned();
