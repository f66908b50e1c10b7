import type { ResourceView } from '../view/view.js';

/** The state of each database replica, as its agent reports it. */
export function Replicas({ replicas }: { readonly replicas: ResourceView['replicas'] }) {
  if (!replicas) return null;
  return (
    <section>
      <h3>Replicas</h3>
      <ul class="rows">
        {replicas.map(({ node, text }) => (
          <li key={node}>
            <b>{node}</b> {text}
          </li>
        ))}
      </ul>
    </section>
  );
}
