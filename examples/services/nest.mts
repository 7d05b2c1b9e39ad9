import { Body, Controller, Get, Injectable, Logger, Module, Param, Post, Put, ServiceUnavailableException } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { type Coordinator, fromNest, openCoordinator, type Value } from 'quorate/service';
import { z } from 'zod';
import { charge, sendReport } from './shop.mjs';

const Flags = z.object({ discount: z.boolean() });

@Injectable()
class Coordination {
  coordinator!: Coordinator;
  flags!: Value<z.infer<typeof Flags>>;

  async onModuleInit() {
    this.coordinator = await openCoordinator(process.env.QUORATE as string, { logger: fromNest(new Logger('Quorate')) });
    this.flags = await this.coordinator.value('flags', Flags, { initial: { discount: false } });
    this.coordinator.job('report', process.env.REPORT_AT ?? '0 3 * * *', ({ scheduledAt }) => sendReport(scheduledAt));
  }

  onApplicationShutdown = () => this.coordinator.close();
}

@Controller()
class Shop {
  constructor(private readonly shared: Coordination) {}

  @Post('customers/:id/charge')
  charge(@Param('id') id: string) {
    return this.shared.coordinator.locks.request(`customer/${id}`, ({ signal }) => charge(id, this.shared.flags.current, signal));
  }

  @Put('flags')
  setFlags(@Body() flags: z.infer<typeof Flags>) {
    return this.shared.flags.set(flags);
  }

  @Get('ready')
  ready() {
    const { isReady, reason } = this.shared.coordinator.health;
    if (!isReady) throw new ServiceUnavailableException(reason);
  }
}

@Module({ controllers: [Shop], providers: [Coordination] })
class App {}

const app = await NestFactory.create(App);
await app.enableShutdownHooks().listen(Number(process.env.PORT ?? 3000), '127.0.0.1');
