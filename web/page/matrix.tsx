import { Boxes, Check, CircleHelp, OctagonX, ServerOff } from 'lucide-preact';
import { useState } from 'preact/hooks';
import type { Downtime } from '../../lib/prediction/downtime.js';
import { downtimeText } from '../../lib/prediction/downtime-text.js';
import type { Takeover, TakeoverMatrix } from '../view/takeover.js';
import { Card, Empty } from './card.js';
import { linkTo } from './route.js';

const PHASES = ['detection', 'fencing', 'recovery'] as const;

const downtimesIn = (cells: readonly Takeover[]): Downtime[] =>
  cells.flatMap((cell) => (cell.kind === 'downtime' ? cell.downtime : []));

/** A row for each service, and a column for each node that may fail. A cell that is pointed at is explained below. */
export function Matrix({ matrix: { nodes, rows } }: { readonly matrix: TakeoverMatrix }) {
  const [detail, setDetail] = useState('');
  const downtimes = downtimesIn(rows.flatMap(({ cells }) => cells));
  const longest = downtimes.reduce((max, each) => Math.max(max, each.seconds), 1);
  return (
    <Card title="Predicted downtime" note="of each service, if one node fails">
      {rows.length === 0 ? (
        <Empty icon={Boxes} title="No service is running" />
      ) : (
        <>
          <div class="scroll">
            <table class="matrix">
              <thead>
                <tr>
                  <th scope="col">Service</th>
                  {nodes.map((node, at) => (
                    <NodeHead key={node} node={node} cells={rows.flatMap(({ cells }) => cells[at] ?? [])} />
                  ))}
                </tr>
              </thead>
              <tbody>
                {rows.map(({ service, cells }) => (
                  <tr key={service}>
                    <th scope="row">
                      <a href={linkTo('resource', service)}>{service}</a>
                    </th>
                    {cells.map((cell, at) => (
                      <td key={nodes[at]}>
                        <Cell
                          cell={cell}
                          longest={longest}
                          explain={() => setDetail(`If ${nodes[at]} fails, ${explanationOf(service, cell)}.`)}
                        />
                      </td>
                    ))}
                  </tr>
                ))}
              </tbody>
            </table>
          </div>
          <footer class="legend">
            <p aria-live="polite">{detail || 'Point at a cell for its details.'}</p>
            {PHASES.map((phase) => (
              <span key={phase} class={`key ${phase}`}>
                {phase}
              </span>
            ))}
            {downtimes.some(({ unrecorded }) => unrecorded.length > 0) && (
              <p>“≥” and “interrupted”: the time of some steps is not on record. A cell's details name them.</p>
            )}
          </footer>
        </>
      )}
    </Card>
  );
}

function NodeHead({ node, cells }: { readonly node: string; readonly cells: readonly Takeover[] }) {
  const count = (kind: Takeover['kind']): number => cells.filter((cell) => cell.kind === kind).length;
  const parts = { 'not recovered': count('down'), interrupted: count('downtime'), 'not predicted': count('unknown') };
  const texts = Object.entries(parts).flatMap(([word, number]) => (number > 0 ? `${number}\u00a0${word}` : []));
  const losesQuorum = count('no-quorum') > 0;
  return (
    <th scope="col">
      <b>
        <ServerOff /> {node} fails
      </b>
      <span class={losesQuorum || count('down') > 0 ? 'problem' : ''}>
        {losesQuorum ? 'the cluster loses quorum' : texts.join(', ') || 'no interruption'}
      </span>
    </th>
  );
}

function explanationOf(service: string, cell: Takeover): string {
  if (cell.kind === 'downtime') return downtimeText(cell.downtime);
  if (cell.kind === 'down') return cell.reason.replace(/^if this node fails, /, '');
  if (cell.kind === 'no-quorum')
    return `the cluster loses quorum, and no-quorum-policy applies: by default, ${service} stops`;
  if (cell.kind === 'continues') return `${service} keeps running on its other nodes`;
  return `the check cannot predict what happens to ${service}`;
}

const LABELS = {
  down: { Icon: OctagonX, text: 'stays down' },
  'no-quorum': { Icon: OctagonX, text: 'quorum lost' },
  continues: { Icon: Check, text: 'keeps running' },
  unknown: { Icon: CircleHelp, text: 'not predicted' },
};

interface CellProps {
  readonly cell: Takeover;
  /** The longest downtime in the matrix, in seconds. */
  readonly longest: number;
  explain(): void;
}

function Cell({ cell, longest, explain }: CellProps) {
  if (cell.kind === 'unaffected') return <span class="unaffected">not affected</span>;
  const label = cell.kind !== 'downtime' && LABELS[cell.kind];
  return (
    <button type="button" class={`takeover is-${cell.kind}`} onMouseEnter={explain} onFocus={explain} onClick={explain}>
      {cell.kind === 'downtime' && <Duration downtime={cell.downtime} longest={longest} />}
      {label && (
        <>
          <label.Icon /> {label.text}
        </>
      )}
    </button>
  );
}

function Duration({ downtime, longest }: { readonly downtime: Downtime; readonly longest: number }) {
  const { seconds, unrecorded } = downtime;
  return (
    <>
      <b>{unrecorded.length === 0 ? `≈ ${seconds} s` : seconds > 0 ? `≥ ${seconds} s` : 'interrupted'}</b>
      <span class="phases">
        {PHASES.map((phase) => (
          <span key={phase} class={phase} style={{ width: `${(100 * downtime[phase]) / longest}%` }} />
        ))}
      </span>
    </>
  );
}
