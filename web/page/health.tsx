import { CircleCheck, Lightbulb, type LucideIcon, OctagonAlert, Stethoscope, TriangleAlert } from 'lucide-preact';
import { useContext, useEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { HealthFinding } from '../../lib/health/codes.js';
import { pcsFixOf } from '../view/fixes.js';
import { findingsBesideMatrix, takeoverMatrix } from '../view/takeover.js';
import type { ClusterView } from '../view/view.js';
import { Card } from './card.js';
import { CommandButton } from './change.js';
import { Drafts, isOpen } from './draft-state.js';
import { Matrix } from './matrix.js';
import { get, post } from './request.js';
import { useMay } from './rights.js';
import { useSettled } from './settled.js';

interface SectionKind {
  readonly level: string;
  readonly icon: LucideIcon;
  has(finding: HealthFinding): boolean;
}

const SECTIONS = {
  Errors: { level: 'critical', icon: OctagonAlert, has: ({ state }) => state === 'error' },
  Warnings: { level: 'warning', icon: TriangleAlert, has: ({ state }) => state === 'warning' },
  Suggestions: { level: 'busy', icon: Lightbulb, has: ({ state, fix }) => state === 'ok' && fix !== undefined },
  Passed: { level: 'good', icon: CircleCheck, has: ({ state, fix }) => state === 'ok' && fix === undefined },
} satisfies Readonly<Record<string, SectionKind>>;

interface Report {
  readonly findings: readonly HealthFinding[];
  readonly time: Date;
}

/** The readiness check. Opening the view reads only the CIB; nodes and fence devices are queried on request. */
export function Health({ view }: { readonly view: ClusterView }) {
  const may = useMay();
  const { summary: draft } = useContext(Drafts);
  const [report, setReport] = useState<Report>();
  const [problem, setProblem] = useState('');
  const [isBusy, setBusy] = useState(true);
  const latest = useRef<unknown>(undefined);
  const load = async (request: Promise<HealthFinding[]>): Promise<void> => {
    latest.current = request;
    setBusy(true);
    setProblem('');
    const answer = await request.catch((error: Error) => error.message);
    if (latest.current !== request) return;
    if (typeof answer === 'string') setProblem(answer);
    else setReport({ findings: answer, time: new Date() });
    setBusy(false);
  };
  // A fix changes the configuration, or clears failures. The predictions hold for one placement, once it has settled.
  const settled = useSettled(view, [view.nodes.map(({ state }) => state), view.resources.map(({ places }) => places)]);
  useEffect(() => void load(get('health')), [view.summary[0]?.revision, view.failures.length, settled]);
  return (
    <>
      <header class="heading">
        <h2>{report ? summaryOf(report.findings) : 'Health check'}</h2>
        <span class="soft" aria-live="polite">
          {isBusy ? 'Checking …' : report && `Checked at ${report.time.toLocaleTimeString()}`}
        </span>
        <div class="actions">
          {may('rehearse') && (
            <>
              <span class="soft">The full check also queries nodes and fence devices. It fences no node.</span>
              <button type="button" disabled={isBusy} onClick={() => load(post('rehearse', {}))}>
                <Stethoscope />
                Run full check
              </button>
            </>
          )}
        </div>
      </header>
      {isOpen(draft) && (
        <p class="note">
          This check covers the committed configuration, not the draft. To see what a failure would take down after the
          commit, run <code>crm -c {draft?.name} audit</code> on the node that serves this page.
        </p>
      )}
      {problem !== '' && (
        <p class="note critical" role="alert">
          {problem}
        </p>
      )}
      {report && <Findings view={view} all={report.findings} />}
    </>
  );
}

/** Opening the view skips the nodes on purpose, which is no problem of the cluster. */
const isSkipped = ({ requested }: HealthFinding): boolean => requested === true;

function summaryOf(findings: readonly HealthFinding[]): string {
  if (findings.some((each) => each.state !== 'ok' && !isSkipped(each))) return 'The health check found problems';
  return findings.some(isSkipped) ? 'No problems found in the CIB' : 'No problems found';
}

function Findings({ view, all }: { readonly view: ClusterView; readonly all: readonly HealthFinding[] }) {
  // The matrix must match the placement at the time of the check.
  const matrix = useMemo(() => takeoverMatrix(view, all), [all]);
  const findings = findingsBesideMatrix(
    view,
    all.filter((each) => !isSkipped(each)),
  );
  return (
    <>
      <Section title="Errors" findings={findings} />
      <Section title="Warnings" findings={findings} />
      <Matrix matrix={matrix} />
      <Section title="Suggestions" findings={findings} />
      <Section title="Passed" findings={findings} />
    </>
  );
}

function FixButton({ fix }: { readonly fix: string }) {
  const may = useMay();
  const found = pcsFixOf(fix);
  return found && may(found.action, found.subject) ? <CommandButton label="Preview the fix" line={found.line} /> : null;
}

interface SectionProps {
  readonly title: keyof typeof SECTIONS;
  readonly findings: readonly HealthFinding[];
}

function Section({ title, findings }: SectionProps) {
  const { level, icon: Icon, has }: SectionKind = SECTIONS[title];
  const own = findings.filter(has);
  if (own.length === 0) return null;
  return (
    <Card title={title} note={own.length}>
      <ul class={`cards findings ${level}`}>
        {own.map(({ node, text, code, fix, inspect }) => (
          <li key={`${node} ${text}`}>
            <Icon />
            <div>
              <b>{node ?? 'cluster'}</b>: {text} {code && <span class="chip">{code}</span>}
              {(fix ?? inspect) && (
                <p class="soft">
                  {fix ? 'Fix' : 'Inspect'}: <code>{fix ?? inspect}</code>
                </p>
              )}
            </div>
            {fix && <FixButton fix={fix} />}
          </li>
        ))}
      </ul>
    </Card>
  );
}
