import type { Explanation, Link, NodeAccount } from '../../lib/services/explain/explanation.js';
import { outputHeading } from '../../lib/services/explain/output-text.js';
import type { ClusterView } from '../view/view.js';
import { useCommands } from './change.js';
import { useQuery } from './query.js';
import { useMay } from './rights.js';
import { timeText } from './time.js';

interface Props {
  readonly resource: string;
  /** The explanation is reloaded when this changes. */
  readonly view: ClusterView;
}

/** Explains a resource's placement. */
export function Why({ resource, view }: Props) {
  const found = useQuery<Explanation>(`why?resource=${encodeURIComponent(resource)}`, [view.resources, view.summary]);
  if (found === undefined) return <p class="soft">Analyzing the placement …</p>;
  if (typeof found === 'string') return <p class="problem">{found}</p>;
  const { runs, causes, obstacles, chain, nodes, placement = [] } = found;
  const waits = view.summary[0]?.waits?.filter((wait) =>
    found.waits?.some((own) => own.kind === wait.kind && own.node === wait.node && own.resource === wait.resource),
  );
  return (
    <section>
      <h3>{runs ? 'Placement' : 'Why it is not running'}</h3>
      <ul class="plain">
        {(runs ? [...obstacles.map(({ text }) => text), ...placement] : causes).map((text, at) => (
          <li key={text} class={!runs && at === 0 ? 'problem' : ''}>
            {text}
          </li>
        ))}
      </ul>
      <Origin explanation={found} />
      {waits?.map(({ text, advice }) => (
        <p key={text}>
          {text}. {advice}
        </p>
      ))}
      <Outputs explanation={found} />
      <Remedy explanation={found} />
      {chain.map((link) => (
        <Dependency key={link.text} link={link} />
      ))}
      {nodes.map((account) => (
        <NodeScores key={account.node} account={account} />
      ))}
    </section>
  );
}

/** What began the outage, and who has set what blocks the recovery. */
function Origin({ explanation: { trigger, authors = [] } }: { readonly explanation: Explanation }) {
  return (
    <>
      {trigger && (
        <p>
          Trigger at {timeText(Date.parse(trigger.time))}: {trigger.text}
        </p>
      )}
      {authors.map(({ id, user, time, command, comment }) => (
        <p key={id} class="soft">
          {id} was set by {user} at {timeText(Date.parse(time))}: {comment ?? command}
        </p>
      ))}
    </>
  );
}

function Outputs({ explanation: { outputs = [] } }: { readonly explanation: Explanation }) {
  return (
    <>
      {outputs.map((output) => (
        <div key={outputHeading(output)} class="quoted-output">
          {outputHeading(output)}
          {output.lines.length > 0 && <pre>{output.lines.join('\n')}</pre>}
        </div>
      ))}
    </>
  );
}

const Dependency = ({ link: { text, reasons } }: { readonly link: Link }) => (
  <details class="account">
    <summary>{text}</summary>
    <ul class="plain">
      {reasons.map((reason) => (
        <li key={reason}>{reason}</li>
      ))}
    </ul>
  </details>
);

const INFINITY = 1_000_000;
const scoreText = (score: number): string =>
  `${score > 0 ? '+' : score < 0 ? '-' : ''}${Math.abs(score) >= INFINITY ? 'INF' : Math.abs(score)}`;

/** A node that only a colocation excludes is still a failover target. */
function stateOf({ score, contributions, unavailable }: NodeAccount): string {
  if (unavailable.length > 0) return unavailable.join(', ');
  if (score === undefined) return 'not allowed';
  const bans = contributions.filter((part) => part.score <= -INFINITY && part.source !== 'role');
  if (bans.length === 0) return score > -INFINITY ? scoreText(score) : 'not used';
  if (bans.some(({ source }) => source !== 'colocation')) return 'excluded';
  return `depends on ${[...new Set(bans.map(({ other }) => other))].join(', ')}`;
}

function NodeScores({ account }: { readonly account: NodeAccount }) {
  const { node, chosen, contributions } = account;
  return (
    <details class="account" open={chosen}>
      <summary>
        <b>{node}</b> <span class={chosen ? 'chosen' : 'soft'}>{chosen ? 'chosen' : stateOf(account)}</span>
      </summary>
      <ul class="plain">
        {contributions.map(({ text, score: part }) => (
          <li key={text}>
            <span class="score">{scoreText(part)}</span> {text}
          </li>
        ))}
        {contributions.length === 0 && <li class="soft">No scores apply.</li>}
      </ul>
    </details>
  );
}

/** The smallest change that would alter the placement, with a preview button if the page can make it. */
function Remedy({ explanation: { remedy } }: { readonly explanation: Explanation }) {
  const run = useCommands();
  const may = useMay();
  if (!remedy) return null;
  const lines = remedy.arguments;
  return (
    <div class="suggestion">
      <p>
        Suggested change: {remedy.change}. Then {remedy.result}.{' '}
        {remedy.cost.length > 0 && `Cost: ${remedy.cost.join('; ')}. `}
      </p>
      {!lines && remedy.commands.length > 0 && (
        <>
          <p class="soft">Run this on a node:</p>
          <pre>{remedy.commands.join('\n')}</pre>
        </>
      )}
      {lines && may('change') && (
        <button type="button" onClick={() => run(...lines)}>
          Preview changes
        </button>
      )}
    </div>
  );
}
