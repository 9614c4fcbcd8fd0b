package io.lazuli.volume.routes;

import io.lazuli.api.Call;
import io.lazuli.api.StreamedDownload;
import io.lazuli.api.volume.VolumeApi;
import java.io.InputStream;

/** What the endpoints of {@link VolumeApi} do. All methods block. */
public interface VolumeService {

    VolumeApi.Volumes list(VolumeApi.ListVolumes request, Call call);

    VolumeApi.Detail show(VolumeApi.OfVolume request, Call call);

    VolumeApi.Summary delete(VolumeApi.DeleteVolume request, Call call);

    VolumeApi.Detail order(VolumeApi.PlaceOrder request, Call call);

    VolumeApi.Detail cancel(VolumeApi.OfOrder request, Call call);

    VolumeApi.Volumes failOver(VolumeApi.FailOver request, Call call);

    VolumeApi.Detail deleteSnapshot(VolumeApi.OfSnapshot request, Call call);

    VolumeApi.Listing browse(VolumeApi.Browse request, Call call);

    VolumeApi.Detail preparePut(VolumeApi.Upload request, Call call);

    VolumeApi.Detail put(VolumeApi.Upload request, Call call, InputStream tar);

    StreamedDownload download(VolumeApi.Fetch request, Call call);
}
