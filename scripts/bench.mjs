// Runs a bundled benchmark. `compare`, `cost`, `page` and `timeline` are programs of their own.
const [, , first = ''] = process.argv;
const program = ['compare', 'cost', 'page', 'timeline'].includes(first) ? first : 'main';
if (program === first) process.argv.splice(2, 1);
await import(`../bench/dist/${program}.js`);
