import type { Effect } from '../../lib/editing/impact.js';

/** Lists with more effects than this begin with a summary line. */
const SUMMARY_THRESHOLD = 5;

/** The predicted actions. */
export function Effects({ effects }: { readonly effects: readonly Effect[] }) {
  if (effects.length === 0) return <p class="calm">Nothing is started, stopped or moved.</p>;
  return (
    <>
      {effects.length > SUMMARY_THRESHOLD && <p>{totalOf(effects)}</p>}
      <ul class="effects">
        {effects.map((effect) => (
          <li key={`${effect.what} ${effect.subject} ${placeOf(effect)}`} class={effect.interrupts ? 'interrupts' : ''}>
            <b>{effect.what}</b> {effect.subject.replace(/:\d+$/, '')} <span class="soft">{placeOf(effect)}</span>
            {effect.role === 'Promoted' && !/mote$/.test(effect.what) && <b> – the Promoted instance</b>}
            {effect.alternatives && (
              <span class="soft">{` – may ${/promote/i.test(effect.what) ? 'be promoted' : 'start'} on ${effect.alternatives.join(' or ')}`}</span>
            )}
            {effect.uncertain && <span class="soft"> – possible</span>}
            {effect.blocked && <b> – blocked</b>}
          </li>
        ))}
      </ul>
    </>
  );
}

function totalOf(effects: readonly Effect[]): string {
  const counts = new Map<string, number>();
  for (const { what } of effects) counts.set(what, (counts.get(what) ?? 0) + 1);
  return `${effects.length} actions: ${[...counts].map(([what, count]) => `${count} ${what.toLowerCase()}`).join(', ')}`;
}

function placeOf({ from, to }: Effect): string {
  if (from && to && from !== to) return `${from} → ${to}`;
  const place = to ?? from;
  return place === undefined ? '' : `on ${place}`;
}
