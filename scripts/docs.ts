/**
 * `npm run docs` builds the guides and the API reference as one site in `docs/dist`. Exits with 1
 * on any warning.
 */
import { cpSync, existsSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Application, type Context, Converter, type DocumentReflection, type ProjectReflection } from 'typedoc';
import { subpaths } from './declarations.mjs';
import { exportedNames } from './exported-names.ts';

const SITE = 'docs/dist';

process.chdir(fileURLToPath(new URL('..', import.meta.url)));

const packages = readdirSync('packages').filter((name) => existsSync(`packages/${name}/src/index.ts`));

const application = await Application.bootstrapWithPlugins({
  name: 'Quorate',
  entryPoints: [...packages.map((name) => `packages/${name}/src/index.ts`), ...subpaths.map(({ source }) => source)],
  tsconfig: 'tsconfig.json',
  // `npm run typecheck` checks the types, with the settings of each package.
  skipErrorChecking: true,
  readme: 'README.md',
  projectDocuments: ['docs/**/*.md', 'packages/*/README.md', 'packages/*/docs/*.md', 'examples/**/README.md', '*.md'],
  exclude: ['**/node_modules/**', '**/dist/**', 'README.md'],
  out: SITE,
  disableSources: true,
  githubPages: false,
  // `checks/repository/links.test.ts` checks the links, which may point to folders.
  validation: { invalidPath: false },
});

// A guide is listed by its heading, and a package by its name, without its deprecated names.
application.converter.on(Converter.EVENT_CREATE_DOCUMENT, (_, document: DocumentReflection) => {
  const heading = /^# (.*)$/m.exec(document.content.map(({ text }) => text).join(''))?.[1];
  if (heading !== undefined) document.name = heading.replaceAll('`', '');
});
application.converter.on(Converter.EVENT_RESOLVE_BEGIN, ({ project }: Context) => {
  for (const module of project.children ?? []) {
    const name = module.name.replace('/src', '');
    const deprecated = new Set(exportedNames(`${name}/src/deprecated.ts`).map((each) => each.name));
    for (const child of module.children?.filter((each) => deprecated.has(each.name)) ?? []) project.removeReflection(child);
    module.name = name === 'quorate' ? name : `quorate/${name}`;
  }
});

/** Copies each linked folder and adds an index page. TypeDoc copies only linked files. */
function copyFolders({ files }: ProjectReflection): void {
  for (const [name, source] of files.getNameToAbsoluteMap()) {
    if (statSync(source, { throwIfNoEntry: false })?.isDirectory() !== true) continue;
    const folder = join(SITE, 'media', name);
    cpSync(source, folder, { recursive: true });
    const items = readdirSync(source).map((file) => `<li><a href="${file}">${file}</a></li>`);
    writeFileSync(join(folder, 'index.html'), `<!doctype html><title>${name}</title><ul>${items.join('')}</ul>\n`);
  }
}

const project = await application.convert();
if (project !== undefined) {
  application.validate(project);
  await application.generateOutputs(project);
  copyFolders(project);
}
process.exitCode = project === undefined || application.logger.hasErrors() || application.logger.hasWarnings() ? 1 : 0;
