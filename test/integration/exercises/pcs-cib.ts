/** pcs on a CIB file: rarely used options, and configurations that pcs itself does not create. */
import { cibWith, meta, pairs } from '../../harness/cib.js';
import { CIB } from '../docs/help/site.js';
import { butNot, type Exercise, type Exercises, type FileExercises } from './exercise.js';

const PCS = 'pcs -f $HOME/cib.xml';
const XML = 'cat $HOME/cib.xml';
const AS_JSON = '--output-format=json';
const DUMMY = 'class="ocf" provider="pacemaker" type="Dummy"';
const LAST_DEVICE = /no enabled means to fence/;

const UNUSUAL_CIB = cibWith({
  nodes: '<node id="1" uname="n1"/>',
  resources: `<template id="ipmi" class="stonith" type="fence_ipmilan">
      ${pairs('instance_attributes', 'ipmi-params', { ip: 'x' })}</template>
    <primitive id="f" template="ipmi"/>
    <clone id="spares">${meta('spares', { 'target-role': 'Stopped' })}
      <primitive id="spare" class="stonith" type="fence_ipmilan"/></clone>
    <template id="dummy" ${DUMMY}/><primitive id="p" template="dummy"/>
    <primitive id="a" ${DUMMY}><operations id="ops"><op id="check" name="monitor" interval="10"/></operations></primitive>
    <primitive id="b" ${DUMMY}><operations id-ref="ops"/></primitive>
    <template id="connection" class="ocf" provider="pacemaker" type="remote"/><primitive id="far" template="connection"/>
    <primitive id="r" class="ocf" provider="pacemaker" type="remote"/>
    <bundle id="B"><docker image="i"/><network control-port="3121"/><primitive id="B-app" ${DUMMY}/></bundle>`,
}).replace('<cib ', '<cib have-quorum="1" ');

const UNUSUAL: Exercises = {
  'the last fence device is guarded behind a template, a tag or a clone': [
    `${PCS} tag create T f`,
    ...['stonith disable f', 'stonith disable T', 'stonith delete f'].map(
      (line): Exercise => [`! ${PCS} ${line}`, LAST_DEVICE],
    ),
    ...['disable f', 'safe-disable f', 'delete f'].map(
      (line): Exercise => [`! pcs resource ${line}`, /stonith resource/],
    ),
    `${PCS} resource enable spares`,
    [`${PCS} stonith delete f`, XML, butNot(/spare/, /id="f"/)],
    [`! ${PCS} resource disable spares`, LAST_DEVICE],
    [`${PCS} resource disable spares --force`, XML, /value="Stopped"/],
  ],
  'a primitive has the agent of its template': [
    [`${PCS} stonith config`, /f \(class=stonith type=fence_ipmilan\)/],
    [`${PCS} stonith update f username=u`, /^$/],
    [`${PCS} resource update p port=1`, `${PCS} resource config p`, /type=Dummy.*port=1/s],
    [`${PCS} resource op add p start timeout=5`, /^$/],
    `${PCS} resource promotable p`,
    [`${PCS} node standby far`, XML, /uname="far"/],
    [`${PCS} resource delete far`, /remove-remote/],
  ],
  'the entry of a remote node does not hide its resource': [
    `${PCS} node standby r`,
    `${PCS} constraint location r prefers n1`,
    [`${PCS} resource disable r`, `${PCS} resource config r`, /target-role=Stopped/],
  ],
  'order delete keeps other set constraints': [
    ...['colocation', 'order'].map((kind) => `${PCS} constraint ${kind} set a b p`),
    `${PCS} constraint ticket set a b p setoptions ticket=T`,
    [`${PCS} constraint order delete a`, `${PCS} constraint`, /Colocation.*: 'a'.*Order.*: 'b'.*Ticket.*: 'a'/s],
  ],
  'a generated id does not replace an unrelated constraint': [
    ...['a', 'regexp%^a.+', 'regexp%a.+', 'regexp%a.+'].map((name) => `${PCS} constraint location '${name}' avoids n1`),
    [`${PCS} constraint`, /^Location Constraints:\n(.* avoids .*\n){3}$/],
    [`${PCS} constraint location b avoids n1=+5`, XML, /score="-5"/],
  ],
  'words that resemble keywords': [
    [`${PCS} constraint location a rule "site eq string-1"`, XML, /value="string-1"/],
    [`${PCS} resource create x ocf:pacemaker:Dummy --group master`, `${PCS} resource group list`, /^master: x/],
    [`! ${PCS} constraint ticket set a __proto__=x setoptions ticket=T`, /invalid set option/],
  ],
  'a tag that contains itself': [
    `cibadmin --create --scope configuration --xml-text '<tags><tag id="T"><obj_ref id="T"/><obj_ref id="a"/></tag></tags>'`,
    [`${PCS} resource unmanage T`, `${PCS} resource config a`, /is-managed=false/],
  ],
  bundles: [
    [`${PCS} status query resource B get-members`, /^B-app\n$/],
    [`${PCS} status query resource B-app is-in-bundle --quiet`, /^$/],
    `${PCS} resource unmanage B`,
    [`${PCS} resource manage B`, XML, butNot(/B-app/, /is-managed/)],
    `${PCS} property set stonith-enabled=false`,
    ['crm_simulate -L -S --node-up n1 --save-output $HOME/cib.xml', /Start +B-docker-0/],
    ['pcs resource safe-disable B --brief --no-strict', `${PCS} resource config B`, /target-role=Stopped/],
  ],
  'op add copies shared operations': [
    [`${PCS} resource op add b start timeout=5`, `${PCS} resource config b`, /monitor.*start/s],
  ],
  'update copies shared operations': [
    [`${PCS} resource update b op monitor interval=5`, XML, butNot(/interval="10".*interval="5"/, /id-ref/)],
  ],
  'a property is found under both of its names': [
    [`${PCS} property set fencing-enabled=false`, `${PCS} property config stonith-enabled`, /enabled=false\n/],
    [`${PCS} property unset stonith-enabled`, XML, butNot(/crm_config/, /-enabled/)],
  ],
  'invalid input is reported': [
    ['! pcs resource meta a priority=7 --wait=x', XML, butNot(/resources/, /priority/)],
    [`${PCS} resource update a port 1 meta priority`, /Ignoring '1', 'port', 'priority'/],
    ['! pcs -f $HOME/broken.xml status query resource a exists', /^Error: /],
    ['! pcs -f $HOME/new.xml status query resource a exists', /^False/],
  ],
};

const forced = (line: string, effect: RegExp): Exercise[] => [
  `! ${PCS} ${line}`,
  [`${PCS} ${line} --force`, XML, effect],
];

const OPTIONS: Exercises = {
  'options of show and list': [
    [`${PCS} alert create path=/bin/true`, `${PCS} alert show ${AS_JSON}`, /"path": "\/bin\/true"/],
    [`${PCS} tag create T a`, `${PCS} tag list ${AS_JSON}`, /"id": "T"/],
    `${PCS} constraint location b rule constraint-id=past "date lt 2001-01-01"`,
    ...['show', 'list', 'location show'].map(
      (line): Exercise => [`${PCS} constraint ${line} --all ${AS_JSON}`, /"past"/],
    ),
    [`${PCS} constraint order a then b id=o`, `${PCS} constraint order show ${AS_JSON}`, /_id": "o"/],
    [`${PCS} constraint colocation add a with b id=k`, `${PCS} constraint colocation show ${AS_JSON}`, /_id": "k"/],
    [`${PCS} constraint ticket show ${AS_JSON}`, /"db-ticket"/],
    ...['list', 'show'].flatMap((verb): Exercise[] => [
      [`${PCS} property ${verb} --all`, /batch-limit=0 \(default\)/],
      [`${PCS} property ${verb} --defaults`, /^batch-limit=0$/m],
      [`${PCS} property ${verb} ${AS_JSON}`, /"name": "cluster-delay"/],
    ]),
    ['pcs property describe --full', /election-timeout \(advanced/],
    [`${PCS} resource show --full`, /ip=10.0.0.100/],
    [`${PCS} resource show --hide-inactive`, butNot(/vip/, /Stopped/)],
    [`${PCS} resource show ${AS_JSON}`, /"id": "vip"/],
    [`${PCS} stonith show --hide-inactive`, /NO stonith/],
    [`${PCS} stonith show ${AS_JSON}`, /"id": "fence1"/],
    [`${PCS} status query resource fence1 is-stonith --quiet`, /^$/],
    [`${PCS} resource clone c`, `${PCS} status query resource c is-in-clone --quiet`, /^$/],
  ],
  '--force': [
    `${PCS} resource clone c`,
    ...forced('constraint location c rule "defined x"', /rsc="c"/),
    ...['create B container docker', 'reset B container', 'update B container'].flatMap((line, at) =>
      forced(`resource bundle ${line} image=i network host-netmask=6${at}`, new RegExp(`netmask="6${at}"`)),
    ),
    ...['resource', 'resource op', 'stonith', 'stonith op'].flatMap((noun, at): Exercise[] => [
      ...forced(`${noun} defaults set create id=set${at} odd= meta x=1`, new RegExp(`id="set${at}"`)),
      [`${PCS} ${noun} defaults config ${AS_JSON}`, new RegExp(`"id": "set${at}"`)],
    ]),
  ],
  'bundle --wait': [
    'cibadmin --replace --force --scope status --xml-text "<status/>"',
    `${PCS} property set stonith-enabled=false`,
    ...['create B container docker --disabled', 'reset B container --disabled', 'update B container'].map(
      (line): Exercise => [`pcs resource bundle ${line} image=i --wait=5`, /Waiting.*'B' is not running/s],
    ),
  ],
  'relocate on a file': [
    `${PCS} constraint location add pcs-relocate-vip vip alpha score=10`,
    [`${PCS} resource relocate dry-run vip`, /vip prefers alpha/],
    [`${PCS} resource relocate clear`, XML, butNot(/dated/, /relocate/)],
  ],
};

export const PCS_CIB: readonly FileExercises[] = [
  { files: { 'cib.xml': UNUSUAL_CIB, 'broken.xml': '<cib' }, tables: UNUSUAL },
  { files: { 'cib.xml': CIB }, tables: OPTIONS },
];
