import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { ctime } from '../../../cib/time/ctime.js';
import type { Element } from '../../../cib/xml/element.js';
import { displayName } from '../node-state.js';
import { stackText } from '../stack-state.js';
import { type Summary, summaryOf } from '../summary.js';
import { optionsText, plural, writtenText } from '../text/summary.js';
import type { View } from '../view.js';
import { listItem, section } from './outline.js';
import { tag } from './write.js';

/** The Cluster Summary and Config Options sections. */
export function summaryHtml(cluster: Cluster, view: View): Element[] {
  const { sections, show } = view;
  const summary = summaryOf(cluster, view);
  const items: Element[] = [];
  if (sections.has('stack')) items.push(listItem(['Stack: ', 'bold'], [stackText(summary.stack, summary.stackState)]));
  if (sections.has('dc')) items.push(dcItem(summary, show.nodeId));
  if (sections.has('times')) {
    const local = summary.localNode;
    const on = local === undefined ? [] : ([[' on '], [local]] as const);
    items.push(
      listItem(['Last updated: ', 'bold'], [ctime(summary.now / 1000)], ...on),
      listItem(['Last change: ', 'bold'], [writtenText(summary)]),
    );
  }
  if (sections.has('counts')) {
    items.push(listItem([`${plural(cluster.nodes.length, 'node')} configured`]), instancesItem(cluster));
  }
  const head = items.length > 0 ? section('Cluster Summary', items) : [];
  return sections.has('options') ? [...head, ...section('Config Options', optionItems(cluster))] : head;
}

function dcItem({ dc, dcVersion, mixedVersion, quorum }: Summary, detail: boolean | undefined): Element {
  const title = ['Current DC: ', 'bold'] as const;
  if (!dc) return listItem(title, ['NONE', 'warning']);
  return listItem(
    title,
    [`${displayName(dc, detail)} (version ${dcVersion ?? 'unknown'}) -`],
    ...(mixedVersion ? ([[' MIXED-VERSION', 'warning']] as const) : []),
    [' partition'],
    quorum ? [' with'] : [' WITHOUT', 'warning'],
    [' quorum'],
  );
}

function instancesItem({ instanceCount, disabledCount, blockedCount }: Cluster): Element {
  const all = `${plural(instanceCount, 'resource instance')} configured`;
  const disabled = ['DISABLED', 'bold'] as const;
  const blocked = ['BLOCKED', 'bold'] as const;
  const failed = [' from further action due to failure)'] as const;
  if (disabledCount > 0 && blockedCount > 0) {
    return listItem([`${all} (${disabledCount} `], disabled, [`, ${blockedCount} `], blocked, failed);
  }
  if (disabledCount > 0) return listItem([`${all} (${disabledCount} `], disabled, [')']);
  return blockedCount > 0 ? listItem([`${all} (${blockedCount} `], blocked, failed) : listItem([all]);
}

function optionItems({ options }: Cluster): Element[] {
  const { maintenanceMode, stopAll } = options;
  const plain = (text: string): Element => tag('li', {}, text);
  const management = 'Resource management: ';
  const idle = ' (the cluster will not attempt to start, stop, or recover services)';
  return [
    ...optionsText(options).map(plain),
    maintenanceMode
      ? listItem([management], ['DISABLED', 'bold'], [idle])
      : stopAll
        ? listItem([management], ['STOPPED', 'bold'], [' (the cluster will keep all resources stopped)'])
        : plain(`${management}enabled`),
  ];
}
