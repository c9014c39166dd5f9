import { CertificateRenewalNotice } from "#functions/decisions/keys/certificate-notice.page.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { Instant } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isOperatorNamed, isSampleHelpLine } from "../setup/setup.rules.ts";
import { operationMessages } from "./operation.messages.ts";

type Props = { readonly isExternal?: boolean; readonly certificateExpiresAt?: Instant | undefined };

/** Renders the operator's settings, each with the command that changes it. */
export function OperationPage({ isExternal, certificateExpiresAt }: Props) {
  const pageContext = usePageContext();
  const messages = operationMessages[pageContext.language];
  const { helpLine = "–", mock } = pageContext;
  const configuredSeal = isExternal ? "officeSeal" : "ownSeal";
  const seal = mock ? "sampleSeal" : configuredSeal;
  const usesSampleLine = isSampleHelpLine(pageContext.helpLine);
  return (
    <Layout title={messages.title}>
      <PageHead title={messages.title} caption={<a href={routes.registry()}>{messages.back}</a>} lead={messages.lead} />
      <section aria-labelledby="seal">
        <h2 id="seal">{messages.seal}</h2>
        <Notice kind={mock ? "warning" : "done"} title={messages[seal]}>
          <p>{messages[`${seal}Next`]}</p>
        </Notice>
        <CertificateRenewalNotice expiresAt={certificateExpiresAt} />
        {mock && (
          <SetupCommands selfHosted="SEAL_DIR=/duong-dan/thu-muc" cloud="npm run deploy -- … -c sealMode=configured" />
        )}
        {!isExternal && (
          <>
            <p>{messages.numbering}</p>
            {mock && <p>{messages.orOffice}</p>}
            <SetupCommands selfHosted="SEAL_MODE=external" cloud="npm run deploy -- … -c sealMode=external" />
          </>
        )}
        {mock && <p class="hint">{messages.readme}</p>}
      </section>
      <section aria-labelledby="help-line">
        <h2 id="help-line">{messages.helpLine}</h2>
        <Notice
          kind={usesSampleLine ? "warning" : "done"}
          title={(usesSampleLine ? messages.sampleLine : messages.ownLine)(helpLine)}
        >
          <p>{messages.lineNext}</p>
        </Notice>
        {pageContext.ownAlliance?.helpLine === undefined ? (
          <SetupCommands
            selfHosted='HELP_LINE="024 1234 5678 (giờ hành chính)"'
            cloud='-c "helpLine=024 1234 5678 (giờ hành chính)"'
          />
        ) : (
          <p>{messages.provinceLine}</p>
        )}
      </section>
      <OperatorSection />
    </Layout>
  );
}

function OperatorSection() {
  const { language, operator } = usePageContext();
  const messages = operationMessages[language];
  const isNamed = isOperatorNamed(operator);
  return (
    <section aria-labelledby="privacy">
      <h2 id="privacy">{messages.privacy}</h2>
      <Notice kind={isNamed ? "done" : "warning"} title={isNamed ? messages.operatorNamed : messages.operatorMissing}>
        <p class="action">
          <a href={routes.privacy()}>{messages.readNotice}</a>
        </p>
      </Notice>
      <SetupCommands
        selfHosted='OPERATOR_NAME="…" OPERATOR_CONTACT="…" HOSTING_COUNTRY="…"'
        cloud='-c "operatorName=…" -c "operatorContact=…" -c "hostingCountry=…"'
      />
    </section>
  );
}

type SetupCommandsProps = {
  readonly selfHosted: string;
  readonly cloud: string;
};

function SetupCommands({ selfHosted, cloud }: SetupCommandsProps) {
  const { language } = usePageContext();
  const messages = operationMessages[language];
  return (
    <>
      <p>
        {messages.selfHosted}
        <br />
        <code>{selfHosted}</code>
      </p>
      <p>
        {messages.cloud}
        <br />
        <code>{cloud}</code>
      </p>
    </>
  );
}
