/** Random alerts, and events of each kind. */
import type { Random } from '../../simulator/random.js';

/** Prints one fact for each variable. Values that differ between any two runs are reduced to their form. */
export const ALERT_AGENT = `#!/bin/sh
[ "$CRM_alert_kind" != attribute ] || case $CRM_alert_attribute_name in colour | size) ;; *) exit ;; esac
event="$CRM_alert_kind $CRM_alert_node $CRM_alert_rsc$CRM_alert_attribute_name $CRM_alert_task"
env | grep -E '^(CRM_|OCF_|setting)' | sed -E "
  /_(timestamp.*|node_sequence|exec_time|version)=/s/[0-9]+/0/g
  s/ref=[0-9a-f-]+/ref=ID/; s/stonith_admin\\.[0-9]+/stonith_admin/
  s/^/alert $(hostname) $CRM_alert_recipient $event: /" >> /run/twin/received
`;

/** Attribute alerts run on the elected writer, which may be any node. A second node that runs them still shows. */
export function numberWriters(facts: string): string {
  const host = /(?<=^alert )\w+(?= \w+ attribute )/gm;
  const writers = [...new Set(facts.match(host))];
  return facts.replace(host, (node) => `writer${writers.indexOf(node) + 1}`);
}

const SELECTIONS = [
  '<select_nodes/>',
  '<select_fencing/>',
  '<select_resources/>',
  '<select_attributes><attribute id="ID-colour" name="colour"/></select_attributes>',
];

const pair = (tag: string, id: string, name: string, value: string): string =>
  `<${tag} id="${id}-${tag}"><nvpair id="${id}-${name}" name="${name}" value="${value}"/></${tag}>`;

function alertXml(random: Random, id: string, selected: readonly string[]): string {
  const settings = (owner: string): string =>
    (random.chance(0.5) ? pair('instance_attributes', owner, 'setting', owner) : '') +
    (random.chance(0.5) ? pair('meta_attributes', owner, 'timestamp-format', random.pick(['%s', '%F %T.%03N'])) : '');
  const recipients = ['a', 'b']
    .slice(0, 1 + random.below(2))
    .map((name) => `<recipient id="${id}${name}" value="${id}${name}">${settings(id + name)}</recipient>`);
  const select = selected.length > 0 ? `<select>${selected.join('').replace('ID', id)}</select>` : '';
  return `<alert id="${id}" path="/usr/sbin/alert_twin">${select}${settings(id)}${recipients.join('')}</alert>`;
}

export function drawAlerts(random: Random): string {
  const selections = [[], ['<select_attributes/>'], SELECTIONS.filter(() => random.chance(0.5))];
  const alerts = selections.map((selected, index) => alertXml(random, `alert${index}`, selected));
  return `cibadmin -M -c -o configuration -X '<configuration><alerts>${alerts.join('')}</alerts></configuration>'`;
}

/** Creates a resource that may run only on node1. The constraint is part of the same change. */
function create(id: string, agent: string, content = ''): string {
  const ban = `<rsc_location id="ban-${id}" rsc="${id}" node="node2" score="-INFINITY"/>`;
  const resource = `<primitive id="${id}" ${agent}>${content}</primitive>`;
  const sections = `<resources>${resource}</resources><constraints>${ban}</constraints>`;
  return `cibadmin -M -o configuration -X '<configuration>${sections}</configuration>'`;
}

const SERVICE = 'class="ocf" provider="twin" type="Service"';

/** Commands that cause alerts. The device is in the CIB, so its start shows what an agent gets from there. */
export const EVENTS: Readonly<Record<string, string>> = {
  'a start': `${create('r', SERVICE)}
    ${create('d', 'class="stonith" type="fence_both"', pair('instance_attributes', 'd', 'pcmk_host_map', 'beta:vm1'))}`,
  'attributes and a fencing': `attrd_updater -n colour -U red; attrd_updater -n size -N node2 -U 3
    try stonith_admin -B beta -t 20`,
  'a stop and a deleted attribute': 'crm_resource -r r --meta -p target-role -v Stopped; attrd_updater -n colour -D',
  'a failed start': `echo 'exit 1' > /run/twin/faults/node1.bad.start; ${create('bad', SERVICE)}`,
  'a target without a device': 'try stonith_admin -B unknown -t 20',
  'a failed fence agent': `stonith_admin -R broken -a fence_port -o pcmk_host_list=gamma -o broken=1
    try stonith_admin -B gamma -t 20`,
};
