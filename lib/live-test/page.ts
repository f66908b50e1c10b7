/** The record of a live test as one HTML page, without scripts or links to other files. */
import { escapeAttribute } from '../../cib/xml/serialize.js';
import type { LiveRecord, LiveResult, TestVerdict, TimelineEntry } from './result.js';
import { measuredText, predictedText, probeText, titleOf } from './text.js';

/** Only `html` makes markup, and it escapes every other value. */
interface Markup {
  readonly markup: string;
}

type Content = Markup | string | number | undefined | readonly Content[];

function render(content: Content): string {
  if (typeof content !== 'object') return escapeAttribute(String(content ?? ''));
  return 'markup' in content ? content.markup : content.map(render).join('');
}

const html = (parts: TemplateStringsArray, ...values: readonly Content[]): Markup => ({
  markup: parts.map((part, at) => part + render(values[at])).join(''),
});

const STYLE = html`
body { font: 15px/1.45 system-ui, sans-serif; color: #1b1f24; background: #fff; max-width: 62rem; margin: 2rem auto; padding: 0 1rem }
h2 { margin-top: 2.5rem; border-bottom: 2px solid #d0d7de }
table { border-collapse: collapse; width: 100%; margin: .5rem 0 }
th, td { text-align: left; vertical-align: top; padding: .2rem 1rem .2rem .3rem; border-bottom: 1px solid #e4e8ec }
td:last-child, p, li { overflow-wrap: anywhere }
th, .time { white-space: nowrap; font-variant-numeric: tabular-nums }
pre { white-space: pre-wrap }
tr { break-inside: avoid }
.passed { color: #116329 } .failed { color: #b3202c } .skipped, .incomplete { color: #7d4e00 }
.verdict { font-size: 1.15rem; border-left: 5px solid; padding: .5rem 1rem; background: #f6f8fa }
.test { font-weight: 600; background: #f6f8fa }
`;

const VERDICTS: Readonly<Record<TestVerdict, string>> = {
  passed: 'Passed',
  failed: 'Failed',
  incomplete: 'Incomplete',
};

const STATES = ['passed', 'failed', 'skipped'] as const;

function stateOf({ passed, skipped }: LiveResult): (typeof STATES)[number] {
  if (skipped !== undefined) return 'skipped';
  return passed ? 'passed' : 'failed';
}

const row = (cells: readonly Content[]): Markup => html`<tr>${cells.map((cell) => html`<td>${cell}</td>`)}</tr>\n`;

const table = (headings: readonly string[], rows: readonly Markup[]): Markup =>
  html`<table><thead><tr>${headings.map((each) => html`<th>${each}</th>`)}</tr></thead>\n${rows}</table>\n`;

const dateOf = (time: string): string => `${time.slice(0, 10)} ${time.slice(11, 19)} UTC`;

function timelineTable(entries: readonly TimelineEntry[]): Markup {
  const start = Date.parse(entries[0]?.time ?? '');
  const rows = entries.map(({ time, source, text, failed }) => {
    const times = [time.slice(11, 23), `+${((Date.parse(time) - start) / 1000).toFixed(1)}s`];
    const cells = times.map((each) => html`<td class="time">${each}</td>`);
    return html`<tr class="${source}${failed ? ' failed' : ''}">${cells}<td>${source}</td><td>${text}</td></tr>\n`;
  });
  return table(['Time (UTC)', 'Elapsed', 'Source', 'Event'], rows);
}

function scenarioSection(result: LiveResult, at: number): Content {
  const { failures, downtimes = [], probe, timeline = [], skipped } = result;
  if (skipped !== undefined) return undefined;
  const rows = downtimes.map((each) =>
    row([each.event, each.resource, predictedText(each) ?? 'no figure', measuredText(each), each.change]),
  );
  return html`<h2 id="scenario-${at + 1}">${at + 1}. ${titleOf(result)}: <span class="${stateOf(result)}">${stateOf(result)}</span></h2>
${failures.map(({ line, statement, problem, why }) => html`<p class="failed">Line ${line}, <code>${statement}</code>: ${problem}</p>${why && html`<pre>${why}</pre>`}\n`)}
<h3>Downtime</h3>
${rows.length > 0 ? table(['Event', 'Resource', 'Predicted', 'Measured', 'Change'], rows) : html`<p>The logs show no interruption of a service.</p>`}
${probe && html`<p><b>Probe:</b> ${probeText(probe)}.</p>`}
<h3>Timeline</h3>
${timelineTable(timeline)}`;
}

function summaryRow(result: LiveResult, at: number): Markup {
  const { skipped, failures, warnings = [] } = result;
  const title = `${at + 1}. ${titleOf(result)}`;
  return row([
    skipped === undefined ? html`<a href="#scenario-${at + 1}">${title}</a>` : title,
    html`<b class="${stateOf(result)}">${stateOf(result)}</b>`,
    skipped ?? [...failures.map(({ problem }) => problem), ...warnings].map((text) => html`<div>${text}</div>`),
  ]);
}

export function reportPage(record: LiveRecord): string {
  const { cluster, verdict, results, versions, warnings, probe } = record;
  const counts = STATES.map((state) => `${results.filter((each) => stateOf(each) === state).length} ${state}`);
  const facts: Readonly<Record<string, Content>> = {
    Operator: `${record.operator} on ${record.node}`,
    Start: dateOf(record.start),
    End: dateOf(record.end),
    'Test file': record.file,
    'Configuration revision': record.revision,
    Versions: versions.map(({ node, text }) => html`<div>${node}: ${text}</div>`),
    Probe: probe === undefined ? 'none' : html`<code>${probe}</code> (arguments omitted)`,
    'Health warnings': warnings.length > 0 ? warnings.map((text) => html`<div>${text}</div>`) : 'none',
  };
  return html`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<title>Failover test of ${cluster}, ${dateOf(record.start)}</title>
<style>${STYLE}</style>
</head>
<body>
<h1>Failover test of cluster ${cluster}</h1>
<p class="verdict ${verdict}"><b>${VERDICTS[verdict]}.</b> Scenarios: ${counts.join(', ')}.${results.some(({ skipped }) => skipped) ? html` <b class="skipped">A skipped scenario is not proven.</b>` : ''}</p>
${results.map(({ needsOperator }) => needsOperator && html`<p class="incomplete"><b>Needs an operator:</b> ${needsOperator}</p>`)}
<table>${Object.entries(facts).map(([name, value]) => html`<tr><th>${name}</th><td>${value}</td></tr>\n`)}</table>
<h2>Scenarios</h2>
${table(['Scenario', 'Result', 'Remarks'], results.map(summaryRow))}
${results.map(scenarioSection)}
<h2>Method</h2>
<p>The scenarios ran on the real cluster. Predicted downtime comes from a simulation with the durations that the cluster
had recorded. Measured downtime comes from the nodes' logs, and is a range if they do not show when the service ended.
The probe is the operator's own client check; its range allows for the time between two runs. Secrets are masked.</p>
</body>
</html>
`.markup;
}
