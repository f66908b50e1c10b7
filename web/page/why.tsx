import { useEffect, useState } from 'preact/hooks';
import type { Explanation, NodeAccount } from '../../lib/scheduler/explain/explanation.js';
import type { ClusterView } from '../view/view.js';
import { useCommands } from './change.js';
import { get } from './request.js';

interface Props {
  readonly resource: string;
  /** The explanation is reloaded when this changes. */
  readonly view: ClusterView;
}

/** Explains a resource's placement. */
export function Why({ resource, view }: Props) {
  const [found, setFound] = useState<Explanation | string>();
  useEffect(() => {
    let isCurrent = true;
    const show = (answer: Explanation | string): void => {
      if (isCurrent) setFound(answer);
    };
    get<Explanation>(`why?resource=${encodeURIComponent(resource)}`).then(show, (error: Error) => show(error.message));
    return () => {
      isCurrent = false;
    };
  }, [resource, view.resources, view.summary]);
  if (found === undefined) return <p class="soft">Analyzing the placement …</p>;
  if (typeof found === 'string') return <p class="problem">{found}</p>;
  const { runs, obstacles, chain, nodes } = found;
  return (
    <section>
      <h3>{runs ? 'Placement' : 'Why it is not running'}</h3>
      <ul class="plain">
        {obstacles.map(({ text }) => (
          <li key={text} class={runs ? '' : 'problem'}>
            {text}
          </li>
        ))}
        {chain.map(({ text, reasons }) => (
          <li key={text}>
            {text}. <span class="soft">{reasons.join('. ')}</span>
          </li>
        ))}
      </ul>
      {nodes.map((account) => (
        <NodeScores key={account.node} account={account} />
      ))}
      <Remedy explanation={found} />
    </section>
  );
}

const INFINITY = 1_000_000;
const scoreText = (score: number): string =>
  Math.abs(score) >= INFINITY ? (score > 0 ? 'must' : 'never') : score > 0 ? `+${score}` : String(score);

function NodeScores({ account }: { readonly account: NodeAccount }) {
  const { node, score, chosen, contributions, unavailable } = account;
  const state =
    unavailable.length > 0 ? unavailable.join(', ') : score === undefined ? 'not allowed' : scoreText(score);
  return (
    <details class="account" open={chosen}>
      <summary>
        <b>{node}</b> <span class={chosen ? 'chosen' : 'soft'}>{chosen ? 'chosen' : state}</span>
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

/** The smallest change that would alter the placement, with a preview button if `pcs` can make it. */
function Remedy({ explanation: { remedy } }: { readonly explanation: Explanation }) {
  const run = useCommands();
  if (!remedy) return null;
  const lines = remedy.arguments;
  return (
    <p>
      Suggested change: {remedy.change}. Then {remedy.result}.{' '}
      {remedy.cost.length > 0 && `Cost: ${remedy.cost.join('; ')}. `}
      {lines && (
        <button type="button" onClick={() => run(...lines)}>
          Preview changes
        </button>
      )}
    </p>
  );
}
