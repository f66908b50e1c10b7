import { downText, secondsText } from '../../lib/history/incidents/format.js';
import type { Incident, Interruption, Step } from '../../lib/history/incidents/incident.js';
import type { ServiceOutage } from '../../lib/history/incidents/services.js';
import { type Axis, axisOf, laneOf } from '../view/timeline.js';

const MAX_LABELS = 6;

interface Props {
  readonly incident: Incident;
  /** These nodes get a lane even if they have no steps. */
  readonly nodes: readonly string[];
  readonly outage: ServiceOutage;
}

/** An incident over time: a lane per node with its operations, then how long one service was down. */
export function Timeline({ incident, nodes, outage }: Props) {
  const { cause, steps, interruptions } = incident;
  const axis = axisOf(incident);
  const involved = [...steps.map(({ node }) => node), ...interruptions.map(({ from }) => from)];
  const causeAt = { left: `${axis.percent(Date.parse(cause.time))}%` };
  return (
    <figure class="timeline" aria-label="Timeline">
      <div class="lane axis">
        <span />
        <div class="track">
          {axis.ticks.map(({ time, label }) => (
            <span key={time} class="tick" style={{ left: `${axis.percent(time)}%` }}>
              {label}
            </span>
          ))}
        </div>
      </div>
      {[...new Set([...nodes, ...involved])].map((node) => {
        const { rows, hidden } = laneOf(steps.filter((step) => step.node === node));
        return (
          <div key={node} class="lane" data-node={node}>
            <b title={node}>{node}</b>
            <div class="track">
              {cause.node === node && <span class="cause" style={causeAt} title={cause.text} />}
              {rows.map((row) => (
                <div key={row[0]?.text} class="row">
                  {row.map((step) => (
                    <StepBar key={step.text + step.start} step={step} axis={axis} />
                  ))}
                </div>
              ))}
              {hidden === 0 && <StepList steps={rows.flat()} />}
              {hidden > 0 && <span class="soft more">and {hidden} concurrent operations</span>}
            </div>
          </div>
        );
      })}
      <div class="lane downtime">
        <span title={outage.service}>{outage.service}</span>
        <div class="track">
          {outage.interruptions.map((each) => (
            <DowntimeRow key={each.from + each.start} interruption={each} axis={axis} />
          ))}
        </div>
      </div>
      <figcaption class="soft">
        {cause.node !== undefined && <span class="key first">first cause</span>}
        <span class="key operation">operation</span>
        <span class="key fencing">fencing</span>
        <span class="key failed">failed</span>
        <span class="key down">down</span>
        <span class="key undetected">possibly down before detection</span>
      </figcaption>
    </figure>
  );
}

function extent(axis: Axis, start: number, end: number) {
  const left = axis.percent(start);
  return { left: `${left}%`, width: `${axis.percent(end) - left}%` };
}

const labelOf = ({ kind, action, resource }: Step): string => (action === undefined ? kind : `${action} ${resource}`);

/** Lists the steps as text, because most bars are too narrow for their labels. */
function StepList({ steps }: { readonly steps: readonly Step[] }) {
  const labels = steps.toSorted((a, b) => a.start.localeCompare(b.start)).map(labelOf);
  const text = labels.slice(0, MAX_LABELS).join(', ') + (labels.length > MAX_LABELS ? ', …' : '');
  return <div class="soft more">{text}</div>;
}

function StepBar({ step, axis }: { readonly step: Step; readonly axis: Axis }) {
  const { kind, text, failed } = step;
  const start = Date.parse(step.start);
  const end = Date.parse(step.end);
  const title = `${text}: ${secondsText((end - start) / 1000)}${failed ? ', failed' : ''}`;
  return (
    <span class={`span ${failed ? 'failed' : kind}`} style={extent(axis, start, end)} title={title}>
      <span>{labelOf(step)}</span>
    </span>
  );
}

function DowntimeRow({ interruption, axis }: { readonly interruption: Interruption; readonly axis: Axis }) {
  const { downtime } = interruption;
  const start = Date.parse(interruption.start);
  const fallbackEnd = interruption.deleted ? start : Number.POSITIVE_INFINITY;
  const end = interruption.end === undefined ? fallbackEnd : Date.parse(interruption.end);
  const detection = downtime?.detection ?? 0;
  const text = downText(interruption);
  return (
    <div class="row">
      {detection > 0 && (
        <span class="span undetected" style={extent(axis, start - 1000 * detection, start)}>
          <span>up to {secondsText(detection)}</span>
        </span>
      )}
      <span class="span down" style={extent(axis, start, end)} title={text}>
        <span>{text}</span>
      </span>
    </div>
  );
}
