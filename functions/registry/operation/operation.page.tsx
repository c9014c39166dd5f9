import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import type { Frame } from "../../platform/pure/page-context.ts";
import { isSampleLine } from "../show/setup.rules.ts";
import { operationWords } from "./operation.messages.ts";

/** The seal and the help line in use, each with the command that sets it. */
export const OperationPage = ({ frame }: { readonly frame: Frame }) => {
  const words = operationWords[frame.language];
  const { helpLine = "–", mock } = frame;
  const sampleLine = isSampleLine(frame.helpLine);
  return (
    <Layout frame={frame} title={words.title}>
      <PageHead title={words.title} lead={words.lead} />
      <section aria-labelledby="seal">
        <h2 id="seal">{words.seal}</h2>
        <Notice kind={mock ? "warning" : "done"} title={mock ? words.sampleSeal : words.ownSeal}>
          <p>{mock ? words.sampleSealNext : words.ownSealNext}</p>
        </Notice>
        {mock && (
          <Commands
            frame={frame}
            here="SEAL_DIR=/duong-dan/thu-muc"
            cloud="-c sealMode=configured"
          />
        )}
        {mock && <p class="hint">{words.readme}</p>}
      </section>
      <section aria-labelledby="help-line">
        <h2 id="help-line">{words.helpLine}</h2>
        <Notice
          kind={sampleLine ? "warning" : "done"}
          title={(sampleLine ? words.sampleLine : words.ownLine)(helpLine)}
        >
          <p>{words.lineNext}</p>
        </Notice>
        <Commands
          frame={frame}
          here='HELP_LINE="024 1234 5678 (giờ hành chính)"'
          cloud='-c "helpLine=024 1234 5678 (giờ hành chính)"'
        />
      </section>
      <p>
        <a href="/registry">{words.back}</a>
      </p>
    </Layout>
  );
};

type CommandsProps = { readonly frame: Frame; readonly here: string; readonly cloud: string };

const Commands = ({ frame, here, cloud }: CommandsProps) => {
  const words = operationWords[frame.language];
  return (
    <>
      <p>
        {words.here}
        <br />
        <code>{here}</code>
      </p>
      <p>
        {words.cloud}
        <br />
        <code>{cloud}</code>
      </p>
    </>
  );
};
