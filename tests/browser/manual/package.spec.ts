// The package as its user takes it: packed, put into an empty project, and used in a program, through a bundler and from a script tag.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { marked } from 'marked';
import { build } from 'vite';
import ts from 'typescript';
import { embeddable } from '../../../web/src/site/structure.ts';
import { dist, expect, leadToSuccess, test } from '../elsewhere.ts';
import { archive, expectPackageToRun, files as contents } from '../installed-package.ts';
import { Lab } from '../lab.ts';
import { brokenLinks } from '../markdown-links.ts';
import { nativeCli } from '../native-cli.ts';
import { toolsTexts } from '../words.ts';

const contract = ['docs/library.md', 'docs/reference/library.md'].map((page) => readFileSync(new URL(`../../../${page}`, import.meta.url), 'utf8')).join('');

let project: string;
let packed: Record<string, string>;

test.beforeAll(() => {
  project = mkdtempSync(`${tmpdir()}/dlq-lab-`);
  // npm's own cache is left alone, and nothing is asked of a registry.
  const npm = (...words: string[]) => execFileSync('npm', [...words, '--offline', '--no-audit', '--no-fund'], { cwd: project, encoding: 'utf8' });
  writeFileSync(`${project}/package.json`, '{ "name": "project", "private": true, "type": "module" }');
  npm('install', archive);
  packed = contents(`${project}/node_modules/dlq-lab`);
});

test.afterAll(() => rmSync(project, { recursive: true, force: true }));

test('what is packed is what belongs', { tag: '@gate' }, () => {
  const paths = Object.keys(packed);
  const built = contents(`${dist}/package`);
  expect(Object.keys({ ...built, ...packed }).filter((path) => packed[path] !== built[path])).toEqual([]);
  const docs = Object.keys(contents(fileURLToPath(new URL('../../../docs', import.meta.url)))).map((name) => `docs/${name}`);
  expect(paths.filter((path) => !/^(engine\/|labs\/.*\.js$)/.test(path)).sort()).toEqual(
    [...docs, 'CHANGELOG.md', 'EMBEDDING.md', 'LICENSE-APACHE', 'LICENSE-MIT', 'LICENSE-WHATWG', 'README.md', 'custom-elements.json', 'dlq-lab.d.ts', 'dlq-lab.js', 'engine.js', 'package.json', 'react.d.ts', 'react-client.d.ts', 'react-client.js', 'terminal.js', 'vue.d.ts'].sort(),
  );
  // Each machine is a file of its own, and each has types that a program can come to.
  const parts = paths.filter((path) => path.startsWith('engine/'));
  expect(parts.filter((path) => !/\.(js|d\.ts)$/.test(path))).toEqual([]);
  for (const name of ['lifecycle', 'model-checker', 'headless', 'refused', 'report', 'types/check', 'types/lifecycle', 'types/machine', 'view', 'machines', 'types/triage']) {
    expect(parts).toContain(`engine/${name}.d.ts`);
  }
});

test('every link and image in the packed docs leads to a packed file and heading', () => {
  const targets: string[] = [];
  for (const [path, markdown] of Object.entries(packed).filter(([path]) => path.endsWith('.md'))) {
    for (const [, href = ''] of marked(markdown, { async: false }).matchAll(/<\w[^>]* (?:href|src)="(?!\w+:)([^"#]+)/g)) targets.push(posix.join(posix.dirname(path), href));
  }
  expect(targets).toEqual(expect.arrayContaining(['EMBEDDING.md', 'docs/library.md', 'docs/reference/cli.md', 'LICENSE-MIT']));
  expect(targets.filter((path) => !(path in packed))).toEqual([]);
  expect(brokenLinks(Object.keys(packed).filter((path) => path.endsWith('.md')), (path) => packed[path])).toEqual([]);
  expect(packed['docs/README.md']).toContain('(`CONTRIBUTING.md` in the repository)');
});

test('an uncaught refusal prints a short error', () => {
  writeFileSync(`${project}/refusal.js`, `import { Lifecycle } from 'dlq-lab/engine'; (await Lifecycle.load()).open('1.lifecycle.nonsense');`);
  const { stderr, status } = spawnSync('node', ['refusal.js'], { cwd: project, encoding: 'utf8' });
  expect(status).toBe(1);
  expect(stderr).toContain('DlqLabError');
  expect(stderr.length).toBeLessThan(3000);
  // In every module, the wasm text shares its line with no other statement.
  const lines = Object.entries(packed).flatMap(([path, code]) => (/^(engine|terminal).*\.js$/.test(path) ? code.split('\n') : []));
  const around = lines.filter((line) => line.includes('H4sI')).map((line) => line.replace(/H4sI[\w+/=]+/, ''));
  expect(around.length).toBeGreaterThan(5);
  expect(around.filter((rest) => rest.length > 100)).toEqual([]);
});

test('every entry point has types under each module resolution', { tag: '@gate' }, () => {
  const entries = Object.entries<{ types?: string }>(JSON.parse(packed['package.json'] as string).exports).filter(([path]) => !path.endsWith('.json'));
  for (const kind of ['Node10', 'Node16', 'Bundler'] as const) {
    for (const [path, { types = 'no types' }] of entries) {
      const { resolvedModule } = ts.resolveModuleName(posix.join('dlq-lab', path), `${project}/use.ts`, { moduleResolution: ts.ModuleResolutionKind[kind] }, ts.sys);
      expect(resolvedModule?.resolvedFileName, `${path} with ${kind}`).toContain(posix.join('node_modules/dlq-lab', types));
    }
  }
});

/** What a program of this project prints. */
function printed(program: string, ...words: string[]): string[] {
  // Without the runner's own wishes, such as colours.
  const { stdout, stderr, status } = spawnSync('node', [program, ...words], { cwd: project, encoding: 'utf8', env: { PATH: process.env['PATH'] } });
  expect(stderr).toBe('');
  expect(status).toBe(0);
  return stdout.trim().split('\n');
}

const sample = (name: string) => readFileSync(new URL(`../../triage/samples/${name}`, import.meta.url));

test('in Node the first example of docs/library.md prints what its comments say', { tag: '@gate' }, () => {
  const [, example = ''] = /```js engine\n(.*?)```/s.exec(contract) ?? [];
  writeFileSync(`${project}/redrive.mjs`, example);
  expect(printed('redrive.mjs')).toEqual(example.match(/(?<=^console.*\/\/ ).*/gm));
  expect(example).toMatch(/HELD:unfixed.*SUCCEEDED/s);
});

test('in Node the example of docs/reference/library.md runs the model checker', () => {
  const [, example = ''] = /```js check\n(.*?)```/s.exec(contract) ?? [];
  writeFileSync(`${project}/check.js`, example);
  expect(printed('check.js')).toEqual(example.match(/(?<=^console.*\/\/ ).*/gm));
});

test('in Node a message is held, and every run is checked', () => {
  writeFileSync(`${project}/example.js`, `import { Lifecycle, check } from 'dlq-lab/engine';
    const lab = await Lifecycle.load();
    lab.act('receive_cycle');
    console.log(lab.view().record.state, lab.link(''));
    console.log(lab.run('hold').link);
    const report = await check();
    console.log(report.states, report.ended);
    try { lab.open('1.lifecycle.nonsense'); } catch (error) { console.log(error.name, typeof error.code); }`);
  expect(printed('example.js')).toEqual(['QUARANTINED 1.lifecycle.c', '5.lifecycle.c~hold', '3360 done', 'DlqLabError string']);
});

test('the error for an unknown action or command lists only valid ones', () => {
  writeFileSync(`${project}/guess.js`, `import { Lifecycle } from 'dlq-lab/engine';
    const values = { boolean: true, number: 0, 'number[]': [1], string: '1.lifecycle.c', JSON: '{}', StateName: 'READY', Action: 'tick' };
    const lab = await Lifecycle.load();
    for (const method of ['act', 'run']) {
      try { lab[method]('approval'); } catch ({ code, message }) {
        const listed = [...message.matchAll(/'(\\w+)'|{ (\\w+): (\\S+) }/g)];
        for (const [, name, key, type] of listed) lab[method](name ?? { [key]: values[type] });
        console.log(code, listed.length, message.includes('{ approved: boolean }'));
      }
    }`);
  expect(printed('guess.js')).toEqual(['bad_argument 22 true', 'bad_argument 10 false']);
});

test('in Node the example of docs/reference/library.md writes the link of a scenario', () => {
  const [, example = ''] = /```js scenario\n(.*?)```/s.exec(contract) ?? [];
  writeFileSync(`${project}/scenario.js`, example);
  expect(printed('scenario.js')).toEqual([/\/\/ (4\.\S+)/.exec(example)?.[1]]);
});

test('in Node the example of docs/reference/library.md replays a code, and triage decides on dead letters', () => {
  const [, example] = /```js codes\n(.*?)```/s.exec(contract) ?? [];
  const triage = `import { readFileSync } from 'node:fs';
    import { analyzeDeadLetters } from 'dlq-lab/engine';
    const { messages } = await analyzeDeadLetters(readFileSync('export.json'), { terms: { operation: 'body.operation_id', ttl: '10d' } });
    for (const { place, operation_id, hold } of messages) console.log(place.number, operation_id, hold);`;
  writeFileSync(`${project}/letters.js`, `${triage}\n${example}`);
  writeFileSync(`${project}/export.json`, sample('sqs-1-standard.json'));
  expect(printed('letters.js')).toEqual(['1 pay-7f31 approval_required', 'student right']);
});

test('in Node the example of docs/library.md writes the plan of an incident', () => {
  const [, example] = /```js incident\n(.*?)```/s.exec(contract) ?? [];
  writeFileSync(`${project}/incident.js`, example as string);
  for (const name of ['export.json', 'provider.csv']) writeFileSync(`${project}/${name}`, sample(`../incident/${name}`));
  expect(printed('incident.js')).toEqual(['170 of 300']);
  expect(Object.keys(contents(`${project}/plan/bodies`))).toHaveLength(170);
});

test('in Node drill() and incident() play both versions', () => {
  writeFileSync(`${project}/versions.js`, `import { drill, incident, verifyCodes } from 'dlq-lab/engine';
    for (const variant of ['payments-7', 'payments-v2-7']) {
      const { debrief } = (await drill(variant)).act({ type: 'close' }).screen;
      const { link } = debrief.comparisons.find(({ strategy }) => strategy === 'reference');
      const [row] = await verifyCodes((await drill(link.replace('..p.', '...'))).screen().code);
      const opened = await Promise.all([variant, link].map((it) => incident(it).then(() => 'opened', (error) => error.name)));
      console.log(link[0], row.level, row.verdict, ...opened);
    }
    await drill('payments-v2').catch((error) => console.log(error.name));
    try { (await drill('agent-v2-1')).act({ type: 'redrive' }); } catch (error) { console.log(error.code); }`);
  expect(printed('versions.js')).toEqual(['1 payments right opened opened', '2 payments-v2 right opened opened', 'DlqLabError', 'bad_argument']);
});

test('in Node the example of docs/reference/library.md plays a drill, and the reference’s code verifies', () => {
  const [, example] = /```js drill\n(.*?)```/s.exec(contract) ?? [];
  writeFileSync(`${project}/drill.js`, `${example}
    const { verifyCodes } = await import('dlq-lab/engine');
    const { link } = screen.debrief.comparisons.find(({ strategy }) => strategy === 'reference');
    const practice = (await incident(link)).screen();
    const graded = (await incident(link.replace('..p.', '...'))).screen();
    const [row] = await verifyCodes(graded.code);
    console.log(practice.code, row.level, row.verdict);
    await incident('payments').catch((error) => console.log(error.name));
    try { (await incident('agent-1')).act({ type: 'hold', groups: [1] }); } catch (error) { console.log(error.code); }`);
  const documented = ['40', 'already_done', '1.incident.l~x~w~c...first-incident-1 false null'];
  expect(printed('drill.js')).toEqual([...documented, 'null first-incident right', 'DlqLabError', 'bad_argument']);
});

test("a link of a lab with other rules or a message of its own leads to the same moment", () => {
  writeFileSync(
    `${project}/links.js`,
    `import { Lifecycle } from 'dlq-lab/engine';
    const lead = ['receive_cycle', { clock: 20 }, { approved: true }, { remediation_fixed: true }, { supported: [1, 2] }, 'redrive'];
    for (const start of [{ policy: { receive_budget: 3, redrive_budget: 1, ttl: 30 } }, { policy: { receive_budget: 5, redrive_budget: 1, ttl: 30 }, operation_id: 'pay-77' }]) {
      const lab = await Lifecycle.load(start);
      lead.forEach((action) => lab.act(action));
      const other = await Lifecycle.load();
      other.open(lab.link(''));
      const told = ({ record, policy }) => [record.state, record.operation_id, policy.receive_budget].join(' ');
      console.log(told(lab.view()), '|', told(other.view()));
    }`,
  );
  expect(printed('links.js')).toEqual(['REDRIVEN video-review-17 3 | REDRIVEN video-review-17 3', 'REDRIVEN pay-77 5 | REDRIVEN pay-77 5']);
});

test('every machine runs in Node, and a program ends when it is done', { tag: '@gate' }, () => {
  writeFileSync(
    `${project}/machines.js`,
    `import { analyzeCron, clocks, crashPoints, flow, periodic, timers, verifyCodes, workflow } from 'dlq-lab/engine';
    const crash = await crashPoints();
    crash.open('1.delivery....at-least-once');
    console.log(crash.finish().view.ledger.verdict);
    console.log((await timers()).matrix().length > 5, (await clocks()).matrix().length > 3);
    console.log((await workflow()).finish().view !== undefined, (await periodic()).view() !== undefined);
    const scene = await flow();
    scene.begin('poison');
    console.log(scene.run().length > 1);
    const { week } = await analyzeCron('0 2 * * * a\\n0 2 * * * b\\n', { zone: 'Asia/Bangkok', first_day: 20_444 });
    console.log(week.peak.load, week.peak.minute);
    const codes = await verifyCodes(['dlq1.second-time.1.x..AAAAAAA', 'nothing']);
    console.log(codes.map(({ verdict }) => verdict).join(' '));`,
  );
  expect(printed('machines.js')).toEqual(['exact', 'true true', 'true true', 'true', '2 120', 'altered no_code']);
});

test('in Node a code of an author’s exercise counts only with that exercise', () => {
  const exercise = readFileSync(new URL('../../../crates/labs/exercises/tests/email-redrive.json', import.meta.url), 'utf8');
  writeFileSync(
    `${project}/custom.js`,
    `import { verifyCodes } from 'dlq-lab/engine';
    const exercise = ${exercise};
    const codes = ['dlq1.custom-email-redrive-d9999b7232d0.1.s1-2~a~f~d~k..ovf5U6Y', 'dlq1.first-contact.1.c..tnD23tc'];
    for (const exercises of [[exercise], []]) console.log((await verifyCodes(codes, { exercises })).map(({ verdict }) => verdict).join(' '));
    await verifyCodes(codes, { exercises: [{ ...exercise, goal: exercise.goal.slice(0, 1) }] }).catch(({ code, field }) => console.log(code, field));`,
  );
  expect(printed('custom.js')).toEqual(['right right', 'unknown_level right', 'bad_argument text.en.goals']);
});

test('Vite can bundle the engine for a browser', async () => {
  writeFileSync(`${project}/bundled.js`, `import { Lifecycle } from 'dlq-lab/engine'; console.log((await Lifecycle.load()).act('receive_cycle').outcome);`);
  const rollupOptions = { input: `${project}/bundled.js`, output: { entryFileNames: '[name].js' } };
  await build({ root: project, configFile: false, logLevel: 'error', build: { outDir: 'bundle', modulePreload: false, rollupOptions } });
  expect(printed('bundle/bundled.js')).toEqual(['QUARANTINED']);
});

test('a server that renders pages can import the element', () => {
  writeFileSync(`${project}/server.js`, `import 'dlq-lab'; import { DlqLab } from 'dlq-lab'; console.log(typeof DlqLab);`);
  expect(printed('server.js')).toEqual(['function']);
});

test('in a terminal npx decides on an export, from a file and through a pipe', { tag: '@gate' }, () => {
  const dlqLab = (words: string[], input?: Buffer) => spawnSync(`${project}/node_modules/.bin/dlq-lab`, words, { cwd: project, encoding: 'utf8', input });
  writeFileSync(`${project}/export.json`, sample('sqs-1-standard.json'));
  const held = spawnSync('npx', ['--offline', 'dlq-lab', 'triage', 'export.json', '--operation', 'body.operation_id'], { cwd: project, encoding: 'utf8' });
  expect(held.stderr).toBe('');
  expect(held.stdout).toContain('Amazon SQS, 1 message: 0 can be redriven, 1 held');
  expect(held.stdout).toContain('pay-7f31');
  expect(held.status).toBe(1);
  const settings = dlqLab(['config'], readFileSync(new URL('../../config/11-reserved-one.tf', import.meta.url)));
  expect(settings.stderr).toBe('');
  expect(settings.stdout).toContain('[dead_untried]');
  expect(settings.status).toBe(1);
  const inThai = dlqLab(['triage', '--lang', 'th'], sample('kafka-connect-1-kcat.jsonl'));
  expect(inThai.stdout).toContain('Apache Kafka, 1 ข้อความ');
  const missing = dlqLab(['triage', 'no-such-file.json']);
  expect(missing.stderr).toContain('cannot_read');
  expect(missing.status).toBe(2);
  expect(dlqLab(['cron', '--zone', 'Asia/Bangkok', '--week', '2026-03-14'], Buffer.from('0 2 * * * a\n5 2 * * * b\n')).stdout).toContain('2026-03-09');
});

test('the npm command names the same version and commit as the native one', () => {
  const { stdout } = nativeCli(['--version']);
  if (existsSync(new URL('../../../.git', import.meta.url))) expect(stdout).toMatch(/^dlq-lab \S+ \([0-9a-f]{8,}\)\n$/);
  for (const flag of ['--version', '-V']) expect(execFileSync(`${project}/node_modules/.bin/dlq-lab`, [flag], { encoding: 'utf8' })).toBe(stdout);
});

test('its types hold for who uses it, in JSX too, and stop who errs', () => {
  writeFileSync(
    `${project}/use.ts`,
    `import type { LabName, Theme } from 'dlq-lab';
    import { analyzeCron, analyzeDeadLetters, check, crashPoints, drill as openDrill, incident, Lifecycle, type Report } from 'dlq-lab/engine';
    const theme: Theme = 'dark';
    const lab = document.querySelector('dlq-lab')!;
    lab.addEventListener('dlq-lab-step', ({ detail }) => detail.link.length);
    document.addEventListener('dlq-lab-code-passed', ({ detail }) => detail.task.length);
    window.addEventListener('dlq-lab-progress', ({ detail }) => detail.solved.toFixed());
    lab.closest('.chapter')?.addEventListener('dlq-lab-step', ({ detail }) => detail.link.length);
    document.body.shadowRoot?.addEventListener('dlq-lab-link', ({ detail }) => detail.link.length);
    const everyLab: Record<LabName, true> = ${JSON.stringify(Object.fromEntries(embeddable.map((id) => [id, true])))};
    lab.compact = true;
    const report: Report = await check('p3-1-12~r5');
    const { record } = (await Lifecycle.load()).view();
    console.log(theme, report.states.toFixed(), record.operation_id.length);
    const { messages } = await analyzeDeadLetters(new Uint8Array(), { terms: { ttl: '1m', fixed: true, who: 'on-call', source: 'OPS-1' } });
    console.log(messages[0]?.hold?.length, (await crashPoints()).screen().link?.length);
    console.log((await analyzeCron('0 2 * * * a')).week.peak.load.toFixed());
    const drill = await incident('payments-7');
    console.log(drill.act({ type: 'hold', groups: ['1'], reason: 'no_fix' }).screen.counts.held.toFixed());
    // @ts-expect-error
    drill.act({ type: 'hold' });
    const run = await openDrill('missing-row-7');
    const { screen } = run.act({ type: 'send_rest' });
    console.log(screen.drill === 'later', screen.channel[0]?.topic.type === 'later', screen.debrief?.findings[0]?.kind === 'later', screen.elapsed.toFixed());
    // @ts-expect-error
    run.act({ type: 'redrive', groups: [] });
    // @ts-expect-error
    await analyzeDeadLetters('', { terms: { rules: [{ where: {}, effect: 'maybe' }] } });
    // @ts-expect-error
    lab.compact = 'yes';
    // @ts-expect-error
    (await Lifecycle.load()).act('fly');`,
  );
  writeFileSync(
    `${project}/use.tsx`,
    `import 'dlq-lab/react';
    export const good = <dlq-lab lab="levels" compact ondlq-lab-progress={({ detail }) => detail.solved.toFixed()} />;
    // @ts-expect-error
    export const noLab = <dlq-lab lab="nowhere" />;`,
  );
  mkdirSync(`${project}/node_modules/@types`, { recursive: true });
  for (const types of ['@types/react', 'csstype']) symlinkSync(fileURLToPath(new URL(`../../../node_modules/${types}`, import.meta.url)), `${project}/node_modules/${types}`);
  const program = ts.createProgram([`${project}/use.ts`, `${project}/use.tsx`], {
    strict: true,
    noEmit: true,
    jsx: ts.JsxEmit.Preserve,
    preserveSymlinks: true,
    // The package's own types are read, the language's are not.
    skipLibCheck: false,
    skipDefaultLibCheck: true,
    module: ts.ModuleKind.ESNext,
    moduleResolution: ts.ModuleResolutionKind.Bundler,
    target: ts.ScriptTarget.ES2022,
    lib: ['lib.es2023.d.ts', 'lib.dom.d.ts', 'lib.dom.iterable.d.ts'],
    types: [],
  });
  // React's own types are read and not checked: that takes longer than all the rest.
  const files = program.getSourceFiles().filter((file) => !program.isSourceFileDefaultLibrary(file) && !/\/(@types|csstype)\//.test(file.fileName));
  const found = files.flatMap((file) => ts.getPreEmitDiagnostics(program, file));
  expect(found.map(({ messageText, file }) => `${file?.fileName}: ${ts.flattenDiagnosticMessageText(messageText, ' ')}`)).toEqual([]);
});

test('it works from a plain script tag, and through a bundler, whose one script runs the lifecycle and is not named in the HTML to paste', { tag: '@gate' }, async ({ page, elsewhere }) => {
  writeFileSync(`${project}/main.js`, `import 'dlq-lab';`);
  writeFileSync(`${project}/index.html`, `<!doctype html><html lang="en"><link rel="icon" href="data:,"><dlq-lab lang="en"></dlq-lab><script type="module" src="./main.js"></script>`);
  const made = await build({ root: project, configFile: false, logLevel: 'error', build: { write: false, assetsInlineLimit: 0, chunkSizeWarningLimit: 2000 } });
  const answers = Object.fromEntries(
    [made].flat().flatMap((built) => ('output' in built ? built.output : [])).map((file) => [
      `/${file.fileName}`,
      { type: file.fileName.endsWith('.js') ? 'text/javascript' : 'text/html', body: file.type === 'chunk' ? file.code : Buffer.from(file.source) },
    ]),
  );
  const bundled = await elsewhere.serve(answers);
  await page.goto(`${bundled}/index.html`);
  await leadToSuccess(page, 'en');
  expect(elsewhere.asked.filter((url) => url.startsWith(`${bundled}/assets/`))).toEqual([expect.stringMatching(/\.js$/)]);
  await new Lab(page, 'en').panel('share');
  await expect(page.getByText(toolsTexts.en.embed.unpublished)).toBeVisible();
  await expect(page.getByRole('textbox', { name: 'HTML' })).toHaveCount(0);
  await page.locator('dlq-lab').evaluate((lab) => lab.setAttribute('self-study', ''));
  await expect(page.getByRole('dialog').locator('p')).toHaveText([toolsTexts.en.share.noAddress]);
  await expectPackageToRun(project, page, elsewhere);
});
