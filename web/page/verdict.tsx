import { type Problem, problemsOf } from '../view/problems.js';
import type { ClusterView } from '../view/view.js';
import { linkTo } from './route.js';

const MAX_LISTED = 5;
const MAX_LISTED_WAITS = 2;

/** The status banner, headed by the worst problem. The compact form is one line. */
export function Verdict({ view, isCompact }: { readonly view: ClusterView; readonly isCompact: boolean }) {
  const { level, headline, worst, rest } = verdictOn(view);
  // A wait often explains the problems before it, so they must not crowd it out.
  const waits = rest.filter(({ advice }) => advice).slice(0, MAX_LISTED_WAITS);
  const listed = rest.filter((problem, at) => at < MAX_LISTED || waits.includes(problem));
  return (
    <section class={`verdict ${level}${isCompact ? ' compact' : ''}`} aria-live="polite">
      <h1>{worst ? <Subject problem={worst} /> : headline}</h1>
      {worst?.advice && !isCompact && <p class="soft">{worst.advice}</p>}
      <p class="counts">{countsOf(view)}</p>
      {rest.length > 0 && !isCompact && (
        <ul>
          {listed.map((problem) => (
            <Line key={problem.text} problem={problem} />
          ))}
          {rest.length > listed.length && <li class="more">and {rest.length - listed.length} more</li>}
        </ul>
      )}
    </section>
  );
}

/** The headline and the remaining problems. */
export function verdictOn(view: ClusterView) {
  const problems = problemsOf(view);
  const [worst, ...others] = problems;
  if (worst && worst.level !== 'notice') return { level: worst.level, headline: worst.text, worst, rest: others };
  const isBusy = view.resources.some(({ state }) => state === 'busy');
  const headline = isBusy ? 'Resources are being started or moved' : 'All enabled resources are running';
  return { level: isBusy ? 'busy' : 'good', headline, worst: undefined, rest: problems } as const;
}

const Line = ({ problem }: { readonly problem: Problem }) => (
  <li class={problem.level}>
    <Subject problem={problem} />
    {problem.advice && <div class="soft">{problem.advice}</div>}
  </li>
);

/** A problem, linked to its resource or node. */
function Subject({ problem: { text, resource, node } }: { readonly problem: Problem }) {
  if (resource !== undefined) return <a href={linkTo('resource', resource)}>{text}</a>;
  return node === undefined ? text : <a href={linkTo('node', node)}>{text}</a>;
}

const plural = (count: number, what: string): string => `${count} ${what}${count === 1 ? '' : 's'}`;

export function countsOf({ nodes, resources }: ClusterView): string {
  const online = nodes.filter(({ state }) => state !== 'offline' && state !== 'unclean' && state !== 'pending').length;
  const all = resources.filter(({ agent }) => agent !== undefined);
  const running = all.filter(({ state }) => state === 'running').length;
  const off = all.filter(({ state }) => state === 'off').length;
  const wanted = plural(all.length - off, 'resource');
  return [
    `${online} of ${plural(nodes.length, 'node')} online`,
    `${running} of ${wanted} running`,
    ...(off > 0 ? [`${off} disabled`] : []),
  ].join(' · ');
}
