import { Clock } from 'lucide-preact';
import type { EventView } from '../view/view.js';
import { Empty } from './card.js';
import { Linked } from './headline.js';
import { useMay } from './rights.js';
import { timeText } from './time.js';

export function Recent({ events }: { readonly events: readonly EventView[] }) {
  const may = useMay();
  return (
    <aside class="card recent" aria-label="Recent events">
      <header>
        <h2>Recent events</h2>
        {may('incidents') && (
          <a class="button quiet" href="#/incidents">
            Incidents
          </a>
        )}
      </header>
      <ol class="plain">
        {events.map((event) => (
          <li key={event.id} class={event.isFault ? 'fault' : ''}>
            <Linked text={event.text} subject={event} />
            <time>{timeText(event.time)}</time>
          </li>
        ))}
      </ol>
      {events.length === 0 && <Empty icon={Clock} title="No events yet" />}
    </aside>
  );
}
