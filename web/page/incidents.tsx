import { CircleCheck, RefreshCw } from 'lucide-preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { changeText, incidentTitle, sectionsOf } from '../../lib/history/incidents/format.js';
import type { Incident, Interruption } from '../../lib/history/incidents/incident.js';
import {
  outagesSummary,
  outageText,
  type ServiceOutage,
  serviceOutages,
} from '../../lib/history/incidents/services.js';
import type { IncidentList } from '../queries/incidents.js';
import type { ClusterView } from '../view/view.js';
import { Empty } from './card.js';
import { get } from './request.js';
import { useSettled } from './settled.js';
import { Timeline } from './timeline.js';

const PAGE_SIZE = 20;

/** The newest interruptions of service. They are reloaded once the cluster has dealt with an event. */
export function Incidents({ view }: { readonly view: ClusterView }) {
  const [count, setCount] = useState(PAGE_SIZE);
  const [list, setList] = useState<IncidentList>();
  const [problem, setProblem] = useState('');
  const [isBusy, setBusy] = useState(true);
  const settled = useSettled(view, [view.events, view.services.map(({ state }) => state)]);
  const wanted = `${count} ${settled}`;
  const requested = useRef('');
  const load = (): void => {
    requested.current = wanted;
    setBusy(true);
    setProblem('');
    get<IncidentList>(`incidents?count=${count}`)
      .then(setList, (error: Error) => setProblem(error.message))
      .finally(() => setBusy(false));
  };
  useEffect(() => {
    if (requested.current === '' || (!isBusy && requested.current !== wanted)) load();
  }, [wanted, isBusy]);
  const nodes = view.nodes.filter(({ kind }) => kind === 'cluster').map(({ id }) => id);
  return (
    <>
      <header class="heading">
        <h2>Incidents</h2>
        <span class="soft" aria-live="polite">
          {isBusy ? 'Collecting the logs of all nodes …' : list?.warnings.join('; ')}
        </span>
        <button type="button" disabled={isBusy} onClick={load}>
          <RefreshCw />
          Refresh
        </button>
      </header>
      {problem !== '' && (
        <p class="note critical" role="alert">
          {problem}
        </p>
      )}
      {list?.incidents.length === 0 && (
        <div class="card">
          <Empty icon={CircleCheck} title="No incidents">
            <p>The recent logs show no interruption of service.</p>
          </Empty>
        </div>
      )}
      {list?.incidents.map((incident, index) => (
        <IncidentCard
          key={incident.start + incident.cause.text}
          incident={incident}
          nodes={nodes}
          isFirst={index === 0}
        />
      ))}
      {list && list.incidents.length >= count && (
        <button type="button" class="older" disabled={isBusy} onClick={() => setCount(count + PAGE_SIZE)}>
          Show older incidents
        </button>
      )}
    </>
  );
}

interface CardProps {
  readonly incident: Incident;
  readonly nodes: readonly string[];
  readonly isFirst: boolean;
}

function IncidentCard({ incident, nodes, isFirst }: CardProps) {
  const { start, planned, interruptions } = incident;
  const [isOpen, setOpen] = useState(isFirst);
  const [chosen, choose] = useState<string>();
  const outages = serviceOutages(interruptions);
  const selected = outages.find(({ service }) => service === chosen) ?? outages[0];
  return (
    <details class="incident" open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>
        <b>{incidentTitle(incident)}</b>{' '}
        <span class="soft">
          {new Date(start).toLocaleString()} · {outagesSummary(outages)}
          {planned && ' · planned'}
        </span>
      </summary>
      {isOpen && selected && (
        <>
          <OutageTable outages={outages} selected={selected} choose={choose} />
          <Timeline incident={incident} nodes={nodes} outage={selected} />
          <section class="account" aria-label={`Why ${selected.service} was down`}>
            {selected.interruptions.map((each) => (
              <div key={each.from + each.start}>
                <b>
                  {each.resource} {changeText(each)}
                </b>
                <InterruptionDetails interruption={each} />
              </div>
            ))}
          </section>
        </>
      )}
    </details>
  );
}

interface TableProps {
  readonly outages: readonly ServiceOutage[];
  /** The one that is explained below. */
  readonly selected: ServiceOutage;
  choose(service: string): void;
}

const OutageTable = ({ outages, selected, choose }: TableProps) => (
  <div class="scroll outages">
    <table>
      <thead>
        <tr>
          {['Service', 'From', 'To', 'Downtime'].map((title) => (
            <th key={title} scope="col">
              {title}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {outages.map((outage) => (
          <tr key={outage.service}>
            <th scope="row">
              <button type="button" aria-pressed={outage === selected} onClick={() => choose(outage.service)}>
                {outage.service}
              </button>
            </th>
            <td>{outage.from}</td>
            <td class={outage.to === outage.from ? 'soft' : ''}>{outage.to ?? '–'}</td>
            <td>{outageText(outage)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  </div>
);

const InterruptionDetails = ({ interruption }: { readonly interruption: Interruption }) => (
  <dl>
    {Object.entries(sectionsOf(interruption))
      .filter(([, lines]) => lines.length > 0)
      .flatMap(([title, lines]) => [<dt key={title}>{title}</dt>, <dd key={`${title} text`}>{lines.join('\n')}</dd>])}
  </dl>
);
