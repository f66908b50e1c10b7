import { CircleCheck, OctagonX, TriangleAlert } from 'lucide-preact';
import type { PlanLine, PlanSection } from '../../lib/editing/impact.js';
import type { PlanView } from '../change/request.js';

/** A preview: what needs attention, what the cluster would do, and what would be edited. */
export function PlanText({ plan }: { readonly plan: PlanView }) {
  const { remarks, errors = [], warnings = [], changes, unknown, stalled, sections } = plan;
  const isEmpty = changes.length === 0 && !plan.isOperation && sections.length === 0;
  const down = sections[0]?.lines.filter(({ harm }) => harm === 'down') ?? [];
  const doubts = [unknown && `Further impact is unknown: ${unknown}`, stalled].filter((text) => text !== undefined);
  return (
    <>
      <Notes level="critical" label="Error" texts={errors} />
      {remarks.length > 0 && <pre class="remarks">{remarks.join('\n')}</pre>}
      {down.length === 0 && <Notes level="warning" label="Warning" texts={warnings} />}
      {plan.clears && (
        <section aria-label="Failures to clear">
          <h3>Failures to clear</h3>
          <ul class="cleared">
            {plan.clears.map((text) => (
              <li key={text}>{text}</li>
            ))}
          </ul>
        </section>
      )}
      {sections.map((section) => (
        <Actions key={section.heading} section={section} />
      ))}
      {isEmpty && <p>Nothing would be changed.</p>}
      {!isEmpty && plan.effects.length === 0 && (
        <p class="calm">
          <CircleCheck aria-hidden="true" />
          Nothing is started, stopped or moved now.
        </p>
      )}
      <Notes level="warning" label="Warning" texts={down.length === 0 ? doubts : [...doubts, ...warnings]} />
      {changes.length > 0 && (
        <section aria-label="Configuration changes">
          <h3>Configuration changes</h3>
          <DiffText lines={changes} />
        </section>
      )}
    </>
  );
}

interface NotesProps {
  readonly level: string;
  readonly label: string;
  readonly texts: readonly string[];
}

const Notes = ({ level, label, texts }: NotesProps) => (
  <>
    {texts.map((text) => (
      <p key={text} class={`note ${level}`}>
        {level === 'critical' ? <OctagonX aria-hidden="true" /> : <TriangleAlert aria-hidden="true" />}
        <span>
          <b>{label}:</b> {text}
        </span>
      </p>
    ))}
  </>
);

const Actions = ({ section: { heading, lines, total } }: { readonly section: PlanSection }) => (
  <section aria-label={heading}>
    <h3>
      {heading} {total && <span class="soft">{total}</span>}
    </h3>
    <ul class="effects">
      {lines.map((line) => (
        <li key={`${line.what} ${line.subject} ${placeOf(line)}`} class={line.harm}>
          <span>
            <b>{line.what}</b> {line.subject.replace(/:\d+$/, '')}
          </span>
          <span>{placeOf(line)}</span>
          <span class="soft">
            {line.harm === 'down' && <b class="chip critical">stays down</b>}
            {line.notes.map((note) => (
              <b key={note} class="chip">
                {note}
              </b>
            ))}
            {line.cause}
          </span>
        </li>
      ))}
    </ul>
  </section>
);

function placeOf({ from, to }: PlanLine): string {
  if (from && to && from !== to) return `${from} → ${to}`;
  const place = to ?? from;
  return place === undefined ? '' : `on ${place}`;
}

const LINE_CLASSES: Readonly<Record<string, string>> = { '+': 'added', '-': 'removed', '~': 'changed' };

export const DiffText = ({ lines }: { readonly lines: readonly string[] }) => (
  <pre class="diff">
    {lines.map((line, at) => (
      <span key={at} class={LINE_CLASSES[line.trimStart().charAt(0)]}>{`${line}\n`}</span>
    ))}
  </pre>
);
