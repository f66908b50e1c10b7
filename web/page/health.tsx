import { useEffect, useState } from 'preact/hooks';
import type { HealthFinding } from '../../lib/health/codes.js';
import { foldFindings } from '../../lib/health/fold.js';
import { pcsLineOf } from '../view/fixes.js';
import { serviceIndexOf } from '../view/service-index.js';
import type { ClusterView } from '../view/view.js';
import { CommandButton } from './change.js';
import { get, post } from './request.js';

const SECTIONS: Readonly<Record<string, (finding: HealthFinding) => boolean>> = {
  Errors: ({ state }) => state === 'error',
  Warnings: ({ state }) => state === 'warning',
  'Predicted downtime': ({ code }) => code === 'downtime',
  Suggestions: ({ state, fix }) => state === 'ok' && fix !== undefined,
  Passed: ({ state, code, fix }) => state === 'ok' && code !== 'downtime' && fix === undefined,
};

const MAX_SHORT_REPORT = 20;

/** The readiness check. Opening the view reads only the CIB; nodes and fence devices are queried on request. */
export function Health({ view }: { readonly view: ClusterView }) {
  const [report, setReport] = useState<{ readonly findings: readonly HealthFinding[]; readonly time: Date }>();
  const [problem, setProblem] = useState('');
  const [isBusy, setBusy] = useState(true);
  const load = (request: Promise<HealthFinding[]>): void => {
    setBusy(true);
    setProblem('');
    request
      .then((findings) => setReport({ findings, time: new Date() }))
      .catch((error: Error) => setProblem(error.message))
      .finally(() => setBusy(false));
  };
  // A fix changes the configuration, or clears failures.
  useEffect(() => load(get('health')), [view.summary[0]?.revision, view.failures.length]);
  const all = report?.findings ?? [];
  const findings = foldFindings(all, serviceIndexOf(view), all.length > MAX_SHORT_REPORT);
  return (
    <>
      <p>
        <button type="button" disabled={isBusy} onClick={() => load(post('rehearse', {}))}>
          Run full check
        </button>{' '}
        <span class="soft" aria-live="polite">
          It queries all nodes and fence devices, and fences no node.{' '}
          {isBusy ? 'Checking …' : report && `Last checked at ${report.time.toLocaleTimeString()}.`}
        </span>
      </p>
      {problem !== '' && (
        <p class="problem" role="alert">
          {problem}
        </p>
      )}
      {Object.entries(SECTIONS).map(([title, belongs]) => (
        <Section key={title} title={title} findings={findings.filter(belongs)} />
      ))}
    </>
  );
}

function FixButton({ fix }: { readonly fix: string }) {
  const line = pcsLineOf(fix);
  return line === undefined ? null : <CommandButton label="Preview the fix" line={line} />;
}

function Section({ title, findings }: { readonly title: string; readonly findings: readonly HealthFinding[] }) {
  if (findings.length === 0) return null;
  return (
    <section aria-label={title}>
      <h2>{title}</h2>
      <ul class="cards">
        {findings.map(({ node, state, text, code, fix, inspect }) => (
          <li key={`${node} ${text}`} class={state === 'error' ? 'failed' : ''}>
            <div>
              <b>{node ?? 'cluster'}</b>: {text} {code && <span class="soft">[{code}]</span>}
              {(fix ?? inspect) && (
                <p>
                  {fix ? 'Fix' : 'Inspect'}: <code>{fix ?? inspect}</code>
                </p>
              )}
            </div>
            {fix && <FixButton fix={fix} />}
          </li>
        ))}
      </ul>
    </section>
  );
}
