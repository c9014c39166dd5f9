import { createVirtualClock } from "../../../host/clock.ts";
import { createEndpointInvoker } from "../invoke.ts";
import { startStates } from "../start-states.ts";

// Runs only the Step Functions emulator, without access control: `node serve.ts FILE [PORT]`. Functions are invoked at
// AWS_ENDPOINT_URL_LAMBDA.
const [file = ":memory:", port = "0"] = process.argv.slice(2);
const endpoint = process.env["AWS_ENDPOINT_URL_LAMBDA"] ?? "http://127.0.0.1:1";
const clock = createVirtualClock();
const states = await startStates({
  file,
  clock,
  invoke: createEndpointInvoker(endpoint),
  port: Number(port),
});
console.log(`ready ${states.url}`);

async function stop() {
  clock.stop();
  await states.close();
}
process.once("SIGTERM", () => void stop());
process.once("SIGINT", () => void stop());
