package io.lazuli.storage.workflow.hub;

import io.lazuli.kernel.wire.WireCatalog;
import io.lazuli.storage.workflow.WorkflowException.Reason;

/** The messages of hubs: 2000 to 2099. A number never changes its meaning. */
public final class HubWireCatalog implements WireCatalog {

    @Override
    public void register(Registrar registrar) {
        registrar
                .message(2000, HubRequest.Change.class)
                .message(2001, HubRequest.Await.class)
                .message(2002, HubRequest.Describe.class)
                .message(2003, HubRequest.Inspect.class)
                .message(2004, HubRequest.Resume.class)
                .message(2005, HubRequest.Sync.class)
                .message(2006, HubRequest.Release.class)
                .message(2007, HubRequest.Leave.class)
                .message(2008, HubRequest.ListWorkers.class)
                .message(2009, HubRequest.Configure.class)
                .message(2010, HubReply.Done.class)
                .message(2011, HubReply.Rejected.class)
                .message(2012, HubReply.Refused.class)
                .message(2013, HubReply.Gone.class)
                .message(2014, HubReply.Overview.class)
                .message(2015, HubReply.LaneView.class)
                .message(2016, HubReply.OpenWork.class)
                .message(2017, HubReply.WorkView.class)
                .message(2018, HubReply.Over.class)
                .message(2019, HubReply.Workers.class)
                .message(2020, SessionNews.Deliver.class)
                .message(2021, SessionNews.Obsolete.class)
                .message(2022, SessionNews.Dismissed.class)
                .message(2030, WorkerProfile.class)
                .message(2031, WorkerProfile.Filter.class)
                .message(2032, Reason.class)
                .message(2033, HubReply.WorkerView.class);
    }
}
